/// Faults of a design that decide whether a resource works on a node. Rules report them, and predictions simulate them.
@NullMarked
package org.quorate.analysis.faults;

import org.jspecify.annotations.NullMarked;
