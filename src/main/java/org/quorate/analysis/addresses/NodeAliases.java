package org.quorate.analysis.addresses;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.model.ClusterNode;
import org.quorate.model.Machine;
import org.quorate.model.Primitive;

/// Finds a node by something other than its name in the cluster: an address, a host name, its machine or its VM resource.
public final class NodeAliases {

    private NodeAliases() {
    }

    /// @return empty unless exactly one node has the alias
    public static Optional<Node> find(Facts facts, String alias) {
        List<Node> found =
                facts.nodes().all().stream().filter(node -> aliases(facts, node).anyMatch(own -> isSameHost(own, alias))).toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    /// Returns the host name under which the cluster reaches a remote node, if that differs from the node's name.
    public static Optional<String> otherHostName(Remote remote) {
        return remote.writtenAddress().filter(address -> !Addresses.isNumeric(address) && !isSameHost(address, remote.node().name()));
    }

    private static Stream<String> aliases(Facts facts, Node node) {
        List<String> aliases = new ArrayList<>();
        facts.topology().find(node.machine(), Machine.class).ifPresent(machine -> aliases.add(machine.name()));
        facts.topology().find(node.element(), ClusterNode.class).ifPresent(member -> aliases.addAll(member.addresses()));
        facts.topology().find(node.element(), Primitive.class).ifPresent(resource -> {
            aliases.add(resource.name());
            new Remote(node, resource).writtenAddress().ifPresent(aliases::add);
        });
        return aliases.stream();
    }

    private static boolean isSameHost(String one, String other) {
        return one.equalsIgnoreCase(other) || addsDomain(one, other) || addsDomain(other, one);
    }

    private static boolean addsDomain(String name, String host) {
        return name.regionMatches(true, 0, host + ".", 0, host.length() + 1) && !Addresses.isNumeric(name);
    }
}
