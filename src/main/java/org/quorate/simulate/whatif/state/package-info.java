/// The state of a cluster between events, and the warnings that all stages share.
@NullMarked
package org.quorate.simulate.whatif.state;

import org.jspecify.annotations.NullMarked;
