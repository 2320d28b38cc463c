/// The stage that orders and times detection, fencing and recovery.
@NullMarked
package org.quorate.simulate.whatif.timeline;

import org.jspecify.annotations.NullMarked;
