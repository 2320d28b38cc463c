/// The state of a predicted or observed cluster at one point of a timeline.
@NullMarked
package org.quorate.simulate.whatif.playback;

import org.jspecify.annotations.NullMarked;
