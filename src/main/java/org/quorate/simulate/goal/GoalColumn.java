package org.quorate.simulate.goal;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.model.FailureKind;
import org.quorate.simulate.whatif.fencing.FencingOutcome;

/// The failures of one kind, and their effect on the cluster in its start state.
///
/// @param withoutQuorum the failures after which no partition has quorum
/// @param withoutNodes  those of them after which no cluster node runs
/// @param quorumInDoubt the failures after which missing facts decide whether a partition has quorum; none if any loses it anyway
/// @param hardestFencing a node that cannot be fenced, or else the one that needs the highest level; empty: no node is fenced
public record GoalColumn(FailureKind kind, List<GoalFailure> failures, List<GoalFailure> withoutQuorum,
        List<GoalFailure> withoutNodes, List<GoalFailure> quorumInDoubt, Optional<FencingOutcome> hardestFencing) {

    /// Returns a failure whose survivors may not fence, if that is the worst case for fencing.
    public Optional<GoalFailure> withoutQuorumToFence() {
        Set<GoalFailure> total = Set.copyOf(withoutNodes);
        return withoutQuorum.stream().filter(failure -> !total.contains(failure)).findFirst().filter(_ -> fencesOtherwise());
    }

    /// Returns a failure that leaves no node to vote or to fence, unless fencing fails after another failure.
    public Optional<GoalFailure> withoutNodeToFence() {
        return withoutNodes.stream().findFirst().filter(_ -> fencesOtherwise() && withoutQuorumToFence().isEmpty());
    }

    private boolean fencesOtherwise() {
        return hardestFencing.map(FencingOutcome::possible).orElse(true);
    }
}
