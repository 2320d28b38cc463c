package org.quorate.rules.network;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.address.InterfaceTable;
import org.quorate.address.IpAddress;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.ResolvedName;
import org.quorate.analysis.interfaces.NodeInterfaces;
import org.quorate.model.ClusterNode;
import org.quorate.rules.Problem;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Reports for NET-21 the host names of Corosync links that resolve to the wrong address.
final class ResolvedLinks {

    private ResolvedLinks() {
    }

    static Stream<Problem> in(Facts facts) {
        List<ClusterNode> nodes = facts.topology().all(ClusterNode.class).toList();
        List<Problem> problems = new ArrayList<>();
        for (ClusterNode node : nodes.size() > 1 ? nodes : List.<ClusterNode>of()) {
            for (String name : node.addresses().stream().filter(address -> !address.equals("localhost")).distinct().toList()) {
                problem(facts, node, ResolvedName.of(facts, name)).ifPresent(problems::add);
            }
        }
        return problems.stream();
    }

    private static Optional<Problem> problem(Facts facts, ClusterNode node, ResolvedName resolved) {
        return loopback(facts, node, resolved).or(() -> disagreement(node, resolved)).or(() -> foreignAddress(facts, node, resolved));
    }

    private static Optional<Problem> loopback(Facts facts, ClusterNode node, ResolvedName resolved) {
        return resolved.loopback()
                .map(address -> Problem.of("The corosync address %s resolves to the loopback address %s on %s."
                        .formatted(resolved.name(), address, Names.listed(resolved.resolving(address), 3)), node.id())
                        .withCase(Net21NodesMeet.loopbackCase(facts)).atValue(resolved.name())
                        .because("The nodes cannot reach each other at this address. Without another link, they do not form a cluster."));
    }

    /// One host can have an address of each family.
    private static Optional<Problem> disagreement(ClusterNode node, ResolvedName resolved) {
        List<String> addresses = List.copyOf(resolved.nodes().keySet());
        if (addresses.stream().map(IpAddress::isV6).distinct().count() == addresses.size()) {
            return Optional.empty();
        }
        List<String> answers =
                addresses.stream().map(address -> "%s on %s".formatted(address, Names.listed(resolved.resolving(address), 3))).toList();
        return Optional.of(Problem
                .of("The corosync address %s resolves to %s.".formatted(resolved.name(), String.join(", but to ", answers)), node.id())
                .withCase(Net21NodesMeet.RESOLUTION).atValue(resolved.name())
                .because("The link is down between nodes that disagree about its address."));
    }

    private static Optional<Problem> foreignAddress(Facts facts, ClusterNode node, ResolvedName resolved) {
        Optional<InterfaceTable> own = facts.nodes().find(node.name()).map(NodeInterfaces.of(facts)::table);
        for (String address : resolved.nodes().keySet()) {
            if (own.isPresent() && IpAddress.parse(address).filter(own.get()::lacks).isPresent()) {
                List<String> nodes = resolved.resolving(address);
                return Optional.of(Problem.of("%s %s the corosync address %s to %s, which no interface of %s has."
                        .formatted(Names.listed(nodes, 3), Count.form(nodes.size(), "resolves", "resolve"), resolved.name(), address,
                                node.name()), node.id())
                        .withCase(Net21NodesMeet.RESOLUTION).atValue(resolved.name()).because("The link to this node is down."));
            }
        }
        return Optional.empty();
    }
}
