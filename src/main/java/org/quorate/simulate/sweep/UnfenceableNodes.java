package org.quorate.simulate.sweep;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.FailureIndex;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.fencing.effect.FenceEffects;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.votes.Votes;
import org.quorate.analysis.work.Lazy;
import org.quorate.simulate.quorum.PartitionVotes;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Finds the nodes that could not be fenced if they were lost after a failure. Safe for several threads.
final class UnfenceableNodes {

    private final Facts facts;
    private final List<Node> targets;
    private final List<Node> members;
    private final Lazy<FailureIndex<Node>> withAllMembers;

    UnfenceableNodes(Facts facts, ClusterCondition start) {
        this.facts = facts;
        targets = facts.nodes().all().stream().filter(node -> node.kind() != Node.Kind.GUEST).toList();
        members = facts.nodes().clusterNodes().stream().filter(node -> start.up().contains(node.name())).toList();
        withAllMembers = new Lazy<>(() -> new FailureIndex<>(FaultTree.of(facts), targets, (node, outage) -> fails(node, members, outage)));
    }

    List<Node> targets() {
        return targets;
    }

    /// @param executors the nodes of the partition that continues
    List<Node> after(Outage outage, List<Node> executors, PartitionVotes votes) {
        Stream<Node> failing = executors.size() == members.size() ? withAllMembers.get().matching(outage).stream()
                : targets.stream().filter(target -> fails(target, executors, outage));
        return failing.filter(target -> isQuorateWithout(target, votes)).toList();
    }

    private boolean fails(Node target, List<Node> executors, Outage outage) {
        FenceAvailability fencing = FenceAvailability.of(facts);
        return !fencing.canFence(target, executors, outage)
                || FenceEffects.of(facts).misses(target, () -> fencing.outlook(target, executors, outage));
    }

    /// A node whose loss also causes loss of quorum is reported under quorum.
    private boolean isQuorateWithout(Node target, PartitionVotes votes) {
        if (!votes.nodes().contains(target.name()) || !votes.quorate()) {
            return true;
        }
        Votes rules = facts.votes();
        List<String> rest = votes.nodes().stream().filter(node -> !node.equals(target.name())).toList();
        int own = rest.stream().mapToInt(node -> rules.nodes().getOrDefault(node, 0)).sum();
        int device = votes.votes() - own - rules.nodes().getOrDefault(target.name(), 0);
        boolean tieWon = rules.tieBreaker() && own * 2 == rules.expected() && rules.tieNode().filter(rest::contains).isPresent();
        return own + device >= votes.quorum() || rules.twoNode() && !rest.isEmpty() || tieWon;
    }
}
