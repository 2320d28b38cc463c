package org.quorate.simulate.goal;

import java.util.List;
import java.util.Optional;
import org.quorate.model.FailureKind;
import org.quorate.simulate.whatif.fencing.FencingOutcome;

/// The failures of one kind, and their effect on the cluster in its start state.
///
/// @param withoutQuorum the failures after which no partition has quorum
/// @param quorumInDoubt the failures after which missing facts decide whether a partition has quorum; none if any loses it anyway
/// @param hardestFencing a node that cannot be fenced, or else the one that needs the highest level; empty: no node is fenced
public record GoalColumn(FailureKind kind, List<GoalFailure> failures, List<GoalFailure> withoutQuorum,
        List<GoalFailure> quorumInDoubt, Optional<FencingOutcome> hardestFencing) {

    /// Whether the worst case for fencing is that no partition is left that may fence.
    public boolean lacksQuorumToFence() {
        return !withoutQuorum.isEmpty() && hardestFencing.map(FencingOutcome::possible).orElse(true);
    }
}
