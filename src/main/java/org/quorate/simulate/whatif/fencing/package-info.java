/// The stage that decides which nodes are fenced, and how.
@NullMarked
package org.quorate.simulate.whatif.fencing;

import org.jspecify.annotations.NullMarked;
