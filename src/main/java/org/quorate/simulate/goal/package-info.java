/// Decides which service survives which kind of failure, and compares the result with the goals of the design.
@NullMarked
package org.quorate.simulate.goal;

import org.jspecify.annotations.NullMarked;
