/// Calculates how many more guests fit, in normal operation and after failures.
@NullMarked
package org.quorate.simulate.headroom;

import org.jspecify.annotations.NullMarked;
