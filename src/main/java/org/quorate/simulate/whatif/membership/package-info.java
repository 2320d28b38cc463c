/// The stage that finds partitions and counts their votes.
@NullMarked
package org.quorate.simulate.whatif.membership;

import org.jspecify.annotations.NullMarked;
