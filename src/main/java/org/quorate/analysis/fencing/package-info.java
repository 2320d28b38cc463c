/// Fence devices, levels and SBD as they are configured, with their hardware and timeouts.
@NullMarked
package org.quorate.analysis.fencing;

import org.jspecify.annotations.NullMarked;
