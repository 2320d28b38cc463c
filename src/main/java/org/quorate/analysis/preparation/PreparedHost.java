package org.quorate.analysis.preparation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.model.ClusterNode;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.QuorumDevice;

/// A machine that needs preparation.
///
/// @param element   its node or quorum device
/// @param otherName a second host name by which it is recognised
/// @param addresses at which the cluster reaches it; numeric, or names
/// @param machine   its host or VM, or the place of a quorum device; empty: not known
public record PreparedHost(ElementId element, String name, HostRole role, String otherName, List<String> addresses,
        Optional<ElementId> machine) {

    /// Returns the nodes in their order, and then the qnetd host.
    public static List<PreparedHost> all(Facts facts) {
        Map<Node, Remote> remotes = new HashMap<>();
        facts.remotes().forEach(remote -> remotes.put(remote.node(), remote));
        List<PreparedHost> hosts = new ArrayList<>();
        for (Node node : facts.nodes().all()) {
            List<String> written = facts.topology().find(node.element(), ClusterNode.class).map(ClusterNode::addresses)
                    .orElseGet(() -> Optional.ofNullable(remotes.get(node)).flatMap(Remote::writtenAddress).stream().toList());
            List<String> addresses = written.stream().filter(address -> !address.isBlank()).toList();
            String machine = facts.topology().find(node.machine(), Machine.class).map(Machine::name).orElse(node.name());
            hosts.add(new PreparedHost(node.element(), node.name(), HostRole.of(node), machine,
                    addresses.isEmpty() ? List.of(node.name()) : addresses, node.machine()));
        }
        facts.topology().quorumDevice().ifPresent(device -> hosts.add(qnetdHost(facts, device)));
        return hosts;
    }

    private static PreparedHost qnetdHost(Facts facts, QuorumDevice device) {
        Optional<String> hostName = device.host().filter(host -> !Addresses.isNumeric(host));
        String name = device.place().flatMap(facts.nodes()::on).map(Node::name)
                .or(() -> facts.topology().find(device.place(), Machine.class).map(Machine::name)).or(() -> hostName).orElse(device.name());
        return new PreparedHost(device.id(), name, HostRole.QNETD_HOST, device.host().orElse(name), device.host().stream().toList(),
                device.place());
    }
}
