/// Whether and how fast a node can be fenced, also during an outage.
@NullMarked
package org.quorate.analysis.fencing.availability;

import org.jspecify.annotations.NullMarked;
