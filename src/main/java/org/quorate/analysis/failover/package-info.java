/// Between which nodes services can move, and when they do.
@NullMarked
package org.quorate.analysis.failover;

import org.jspecify.annotations.NullMarked;
