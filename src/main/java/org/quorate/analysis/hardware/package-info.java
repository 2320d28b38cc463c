/// Counts the hardware of a design.
@NullMarked
package org.quorate.analysis.hardware;

import org.jspecify.annotations.NullMarked;
