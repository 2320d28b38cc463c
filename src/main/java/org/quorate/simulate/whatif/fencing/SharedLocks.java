package org.quorate.simulate.whatif.fencing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Primitive;
import org.quorate.simulate.quorum.PartitionVotes;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.FailureResponse;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.Warning;

/// Cluster file systems, and what locks storage across the nodes. On a node without quorum the lock manager grants nothing: whatever uses
/// them waits, and they cannot be stopped.
///
/// Source: Clusters from Scratch, "Configure the Cluster for the DLM" (`no-quorum-policy=freeze`); ocf:pacemaker:controld
public final class SharedLocks {

    private static final long STOP_TIMEOUT = 20_000;

    private final Facts facts;
    private final List<Primitive> storage;
    private final Set<String> names;

    public SharedLocks(Facts facts) {
        this.facts = facts;
        storage = facts.resources().clusterStorage().toList();
        names = storage.stream().map(Primitive::name).collect(Collectors.toSet());
    }

    /// Whether a node is fenced once it is told to stop everything without quorum.
    boolean getFenced(ClusterCondition before, String node) {
        return instances(before, node)
                .anyMatch(instance -> before.running().problem().response(instance, "stop") == FailureResponse.FENCED);
    }

    /// The resources that wait on a node, by name.
    Stream<String> on(ClusterCondition before, String node) {
        return instances(before, node).map(Assignment::resource);
    }

    /// Returns the storage that hangs on nodes with quorum, because a lost node that used it cannot be fenced. A node that an earlier
    /// event left unfenced is no longer in the placement.
    Optional<Warning> awaitingFencing(ClusterCondition before, List<PartitionVotes> partitions, List<FencingPlan.Duty> duties) {
        if (storage.isEmpty()) {
            return Optional.empty();
        }
        List<String> unfenced = duties.stream().filter(duty -> duty.isLost() && !duty.isPossible()).map(FencingPlan.Duty::target)
                .filter(node -> on(before, node.name()).findAny().isPresent() || (before.stuck().contains(node.name())
                        && storage.stream().anyMatch(each -> facts.locations().allowedClusterNodes(each).contains(node))))
                .map(Node::name).toList();
        List<String> waiting = partitions.stream().flatMap(partition -> partition.members().stream())
                .filter(member -> !unfenced.isEmpty() && member.quorate()).flatMap(member -> on(before, member.node())).distinct().toList();
        return waiting.isEmpty() ? Optional.empty() : Optional.of(new Warning.LocksAwaitFencing(waiting, unfenced));
    }

    public boolean has(String instance) {
        return names.contains(Assignment.resource(instance));
    }

    /// How long the first stop takes to fail, in ms: that of what was started last.
    public long stopTimeout(ClusterCondition before, String node) {
        Set<String> there = on(before, node).collect(Collectors.toSet());
        return storage.stream().filter(primitive -> there.contains(primitive.name())).reduce((_, last) -> last)
                .flatMap(last -> facts.actions().timeout(last, "stop")).orElse(STOP_TIMEOUT);
    }

    private Stream<String> instances(ClusterCondition before, String node) {
        if (names.isEmpty()) {
            return Stream.empty();
        }
        return before.placement().entrySet().stream().filter(placed -> placed.getValue().equals(node) && has(placed.getKey()))
                .map(Map.Entry::getKey);
    }
}
