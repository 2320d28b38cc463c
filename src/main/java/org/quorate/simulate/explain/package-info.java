/// Explains the scheduler's decisions: why a resource runs on a node, and the root causes of stopped resources.
@NullMarked
package org.quorate.simulate.explain;

import org.jspecify.annotations.NullMarked;
