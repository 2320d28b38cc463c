package org.quorate.simulate.quorum;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Members;
import org.quorate.analysis.paths.Outage;
import org.quorate.model.Machine;
import org.quorate.simulate.quorum.Partitioning.Partition;
import org.quorate.simulate.schedule.FreshStart;
import org.quorate.simulate.schedule.Startup;

/// Defines the loss of a node for goals and summaries: its machine fails, with all that runs on it, such as qnetd or another node.
public final class NodeLosses {

    private final Facts facts;
    /// The node of each running resource; empty: the qnetd host depends on none.
    private final Optional<Map<String, String>> placement;
    /// The cluster nodes whose loss takes more from the membership than the node itself.
    private final List<String> carriers = new ArrayList<>();

    private NodeLosses(Facts facts, Optional<Map<String, String>> placement) {
        this.facts = facts;
        this.placement = placement;
        boolean isQnetdReached = reachesQnetd(after(List.of()));
        for (Node node : facts.nodes().clusterNodes()) {
            Outage alone = FaultTree.of(facts).outage(List.of(Part.of(node.element())));
            Partitioning withMachine = after(List.of(node.name()));
            if (!partitioning(alone).equals(withMachine) || (isQnetdReached && !reachesQnetd(withMachine))) {
                carriers.add(node.name());
            }
        }
    }

    static NodeLosses of(Facts facts) {
        return facts.keep(NodeLosses.class, () -> Members.of(facts).runsOwnQnetd()
                ? of(facts, FreshStart.of(facts).startup()) : new NodeLosses(facts, Optional.empty()));
    }

    /// The same for the placement of one state.
    static NodeLosses of(Facts facts, Startup state) {
        Map<String, String> placement = new HashMap<>();
        state.assignment().places().forEach((instance, placed) -> placed.runsOn().ifPresent(node -> placement.put(instance, node)));
        return new NodeLosses(facts, Optional.of(placement));
    }

    private static boolean reachesQnetd(Partitioning partitioning) {
        return partitioning.partitions().stream().anyMatch(partition -> !partition.toQnetd().isEmpty());
    }

    /// Returns the part that fails when a node is lost.
    public static Part part(Facts facts, Node node) {
        return Part.of(facts.topology().find(node.machine(), Machine.class).map(Machine::id).orElse(node.element()));
    }

    /// Returns the same membership as a prediction.
    Partitioning partitioning(Outage outage) {
        Members members = Members.of(facts);
        BitSet up = members.alive(outage.numbers());
        return Partitioning.of(members, members.partitions(up, outage, List.of()).partitions(), members.toQnetd(up, outage, placement));
    }

    /// Returns the membership after cluster nodes are lost at once.
    Partitioning after(Collection<String> nodes) {
        List<Part> parts =
                facts.nodes().clusterNodes().stream().filter(node -> nodes.contains(node.name())).map(node -> part(facts, node)).toList();
        return partitioning(FaultTree.of(facts).outage(parts));
    }

    /// Returns what remains of a partition that loses some of its nodes.
    Partition remainder(Partition partition, Set<String> lost) {
        Set<String> nodes = new LinkedHashSet<>(partition.nodes());
        nodes.removeAll(lost);
        Set<String> toQnetd = new LinkedHashSet<>(partition.toQnetd());
        if (carriers.stream().anyMatch(lost::contains)) {
            List<Partition> left = after(lost).partitions();
            nodes.removeIf(node -> left.stream().noneMatch(each -> each.nodes().contains(node)));
            toQnetd.removeIf(node -> left.stream().noneMatch(each -> each.toQnetd().contains(node)));
        }
        toQnetd.retainAll(nodes);
        return new Partition(nodes, toQnetd);
    }

    /// Returns the orders in which losing nodes may hurt most: the given one, and those that begin with nodes that carry other votes.
    List<List<String>> orders(List<String> byOwnVotes) {
        List<String> present = carriers.stream().filter(byOwnVotes::contains).toList();
        Set<List<String>> orders = new LinkedHashSet<>(List.of(byOwnVotes));
        for (String carrier : present) {
            orders.add(beginningWith(List.of(carrier), byOwnVotes));
        }
        if (present.size() > 1) {
            orders.add(beginningWith(present, byOwnVotes));
        }
        return List.copyOf(orders);
    }

    /// Nodes that are down anyway come last.
    private List<String> beginningWith(List<String> first, List<String> others) {
        Set<String> up = new LinkedHashSet<>();
        after(first).partitions().forEach(partition -> up.addAll(partition.nodes()));
        Set<String> order = new LinkedHashSet<>(first);
        others.stream().filter(up::contains).forEach(order::add);
        order.addAll(others);
        return List.copyOf(order);
    }
}
