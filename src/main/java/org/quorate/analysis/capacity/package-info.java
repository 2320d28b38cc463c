/// The capacity of nodes, and the utilization of virtual machines.
@NullMarked
package org.quorate.analysis.capacity;

import org.jspecify.annotations.NullMarked;
