/// What the paths show about the cabling of a design.
@NullMarked
package org.quorate.analysis.cabling;

import org.jspecify.annotations.NullMarked;
