/// Compares predictions with Pacemaker's own scheduler.
@NullMarked
package org.quorate.simulate.agreement;

import org.jspecify.annotations.NullMarked;
