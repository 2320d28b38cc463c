package org.quorate.simulate.goal;

import java.util.List;
import java.util.Optional;
import org.quorate.model.FailureKind;
import org.quorate.simulate.whatif.fencing.FencingOutcome;

/// The failures of one kind, and their effect on the cluster in its start state.
///
/// @param withoutQuorum the failures after which no partition has quorum
/// @param hardestFencing a node that cannot be fenced, or else the one that needs the highest level; empty: no node is fenced
public record GoalColumn(FailureKind kind, List<GoalFailure> failures, List<GoalFailure> withoutQuorum,
        Optional<FencingOutcome> hardestFencing) {
}
