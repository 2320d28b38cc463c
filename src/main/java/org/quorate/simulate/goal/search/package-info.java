/// Decides which service survives which kind of failure, and on which missing facts that depends.
@NullMarked
package org.quorate.simulate.goal.search;

import org.jspecify.annotations.NullMarked;
