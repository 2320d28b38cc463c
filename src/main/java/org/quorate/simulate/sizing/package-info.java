/// Sizes a cluster for Pacemaker Remote: members, connections per member, probes and the CIB.
@NullMarked
package org.quorate.simulate.sizing;

import org.jspecify.annotations.NullMarked;
