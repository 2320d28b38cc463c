package org.quorate.simulate.whatif.impact;

import java.util.List;
import java.util.Optional;
import org.quorate.simulate.whatif.reach.Unavailable;
import org.quorate.simulate.whatif.timeline.Downtime;

/// The impact of an outcome on one service, guest VM or supporting resource.
///
/// @param down     the members that do not serve in the end
/// @param downtime present only if it is interrupted
/// @param cause    present only if it is unavailable
public record ServiceResult(Services.Unit unit, State state, List<String> down, Optional<Downtime> downtime, Optional<Unavailable> cause) {

    ServiceResult(Services.Unit unit, State state, List<String> down, Optional<Downtime> downtime) {
        this(unit, state, down, downtime, Optional.empty());
    }

    public enum State {
        STOPPED, BLOCKED, UNPROMOTED,
        /// it counts as running, but waits for cluster storage or a replica
        HANGING,
        /// it runs, but has lost its storage or its clients
        UNAVAILABLE, INTERRUPTED, STARTED, MIGRATED,
        /// some instances stop or move while others serve
        CONTINUED, UNAFFECTED,
        /// it did not run before either
        IDLE
    }

    public String name() {
        return unit.name();
    }

    public boolean isDown() {
        return !down.isEmpty();
    }
}
