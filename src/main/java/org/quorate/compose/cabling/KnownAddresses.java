package org.quorate.compose.cabling;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Asset;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.Pdu;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.Topology;

/// Collects the addresses from which the subnet of a network follows.
final class KnownAddresses {

    private static final String BIND_ADDRESS = "bindnetaddr";

    private final Topology topology;
    private final Facts facts;

    KnownAddresses(Topology topology, Facts facts) {
        this.topology = topology;
        this.facts = facts;
    }

    /// Returns the addresses and host names of the cluster nodes on a Corosync link.
    List<String> onLink(int link) {
        return topology.all(ClusterNode.class).flatMap(node -> onLink(node, link).stream()).toList();
    }

    static Optional<String> onLink(ClusterNode node, int link) {
        return node.addresses().stream().skip(link).findFirst().filter(address -> !address.isEmpty());
    }

    /// Whether Corosync finds its addresses through `bindnetaddr`, so that nodes specify none.
    boolean bindsToNetwork() {
        return topology.cluster().corosync().links().stream().anyMatch(link -> link.options().containsKey(BIND_ADDRESS));
    }

    /// Returns the floating IP addresses, and the addresses of remote and guest nodes.
    List<String> ofServices() {
        Stream<String> floating = facts.primitives(AgentTrait.ADDRESS).flatMap(resource -> facts.agent(resource).owned(Asset.ADDRESS));
        return Stream.concat(floating, facts.remotes().stream().flatMap(remote -> remote.writtenAddress().stream())).toList();
    }

    /// Returns the addresses of BMCs and PDUs, including those that only a fence device specifies.
    List<String> ofManagement() {
        List<String> addresses = new ArrayList<>();
        topology.all(Host.class).forEach(host -> host.controller().flatMap(ManagementController::address).ifPresent(addresses::add));
        topology.all(Pdu.class).forEach(pdu -> pdu.address().ifPresent(addresses::add));
        facts.fencing().devices().stream().filter(device -> device.agent() == FenceAgent.CONTROLLER)
                .forEach(device -> device.primitive().parameter(device.addressParameter()).ifPresent(addresses::add));
        return addresses;
    }

    /// Returns the addresses of the ports, BMCs, PDUs and Corosync link on a network.
    List<String> on(CableRow row) {
        List<String> addresses = new ArrayList<>();
        row.link().ifPresent(link -> addresses.addAll(onLink(link)));
        for (Element element : topology.elements()) {
            Ports.all(element).stream().filter(port -> port.network().equals(row.id()))
                    .forEach(port -> port.address().ifPresent(addresses::add));
            if (element instanceof Host host) {
                host.controller().filter(_ -> isOn(host.bmcPort(), row)).flatMap(ManagementController::address).ifPresent(addresses::add);
            } else if (element instanceof Pdu pdu && isOn(pdu.port(), row)) {
                pdu.address().ifPresent(addresses::add);
            }
        }
        return addresses;
    }

    private static boolean isOn(Optional<Port> port, CableRow row) {
        return port.filter(each -> each.network().equals(row.id())).isPresent();
    }
}
