/// The capacities that agents write in a running cluster.
@NullMarked
package org.quorate.analysis.capacity;

import org.jspecify.annotations.NullMarked;
