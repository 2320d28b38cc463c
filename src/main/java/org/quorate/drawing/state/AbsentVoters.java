package org.quorate.drawing.state;

import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.simulate.quorum.state.QuorumState;
import org.quorate.simulate.whatif.playback.Snapshot;

/// Names the cluster nodes whose votes do not count, so that all views give a node the same votes.
public final class AbsentVoters {

    private AbsentVoters() {
    }

    public static Set<String> atStart(Facts facts) {
        return Set.copyOf(QuorumState.of(facts).absent());
    }

    public static Set<String> at(Snapshot step) {
        return step.facts().nodes().clusterNodes().stream().map(Node::name).filter(name -> isAbsent(name, step))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static boolean isAbsent(String node, Snapshot step) {
        if (!step.isCounted()) {
            return step.votes().partition(node).isEmpty();
        }
        boolean isFenced = step.targets().stream().anyMatch(target -> target.fencing().node().equals(node) && target.fencing().possible()
                && target.progress() == Snapshot.Progress.SETTLED);
        return isFenced || step.outcome().partitions().stream().noneMatch(partition -> partition.nodes().contains(node));
    }
}
