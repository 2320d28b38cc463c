/// The cluster nodes, remote nodes and guest nodes, and their attributes.
@NullMarked
package org.quorate.analysis.nodes;

import org.jspecify.annotations.NullMarked;
