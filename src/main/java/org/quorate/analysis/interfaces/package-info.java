/// The interfaces and bonds that each node has.
@NullMarked
package org.quorate.analysis.interfaces;

import org.jspecify.annotations.NullMarked;
