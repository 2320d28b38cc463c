/// The one answer on quorum for the state that is shown: [org.quorate.simulate.quorum.state.QuorumState].
@NullMarked
package org.quorate.simulate.quorum.state;

import org.jspecify.annotations.NullMarked;
