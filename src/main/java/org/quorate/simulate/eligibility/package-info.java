/// Creates the location constraints that open nodes to a resource, or keep it on the nodes with a working path.
@NullMarked
package org.quorate.simulate.eligibility;

import org.jspecify.annotations.NullMarked;
