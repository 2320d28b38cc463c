package org.quorate.simulate.sweep;

import java.util.Optional;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.simulate.whatif.timeline.Downtime;

/// The duration of the recovery from one failure.
///
/// @param downtime        the longest of a service that runs again
/// @param fences          whether a node must be fenced
/// @param settled         the typical time until the cluster is stable, in ms
/// @param settledAtLatest the same if every step takes as long as its timeout allows
public record RecoveryTimes(Optional<Downtime> downtime, boolean fences, long settled, long settledAtLatest) {

    static RecoveryTimes of(Outcome outcome, ServiceImpact impact) {
        return new RecoveryTimes(impact.longest(), !outcome.fenced().isEmpty(), outcome.settled(), outcome.settledAtLatest());
    }
}
