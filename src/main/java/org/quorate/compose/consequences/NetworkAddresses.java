package org.quorate.compose.consequences;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.address.IpAddress;
import org.quorate.address.Subnet;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.model.ClusterNode;
import org.quorate.model.Corosync;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.Topology;

/// Decides which addresses belong to one network. A port or a Corosync link decides for its address; otherwise the smallest subnet does.
final class NetworkAddresses {

    private final Topology topology;
    private final ElementId network;
    /// The networks of the ports and links that have an address.
    private final Map<IpAddress, Set<ElementId>> attached = new LinkedHashMap<>();

    NetworkAddresses(Topology topology, ElementId network) {
        this.topology = topology;
        this.network = network;
        for (Element element : topology.elements()) {
            Ports.all(element).forEach(port -> attach(port.address(), Optional.of(port.network())));
            if (element instanceof Host host) {
                attach(host.controller().flatMap(ManagementController::address), host.bmcPort().map(Port::network));
            } else if (element instanceof Pdu pdu) {
                attach(pdu.address(), pdu.port().map(Port::network));
            } else if (element instanceof ClusterNode node) {
                for (int link = 0; link < node.addresses().size(); link++) {
                    attach(Optional.of(node.addresses().get(link)), ofLink(link));
                }
            }
        }
    }

    private void attach(Optional<String> address, Optional<ElementId> to) {
        Optional<IpAddress> parsed = address.flatMap(Addresses::parsed);
        if (parsed.isPresent() && to.isPresent()) {
            attached.computeIfAbsent(parsed.get(), _ -> new HashSet<>()).add(to.get());
        }
    }

    Optional<ElementId> ofLink(int number) {
        return topology.cluster().corosync().links().stream().filter(link -> link.number() == number).findFirst()
                .flatMap(Corosync.Link::network);
    }

    /// Returns the addresses of the network's ports and links.
    List<IpAddress> attached() {
        return attached.keySet().stream().filter(this::isAttached).toList();
    }

    boolean isAttached(IpAddress address) {
        return attached.getOrDefault(address, Set.of()).contains(network);
    }

    /// Returns the networks to which an address may belong.
    ///
    /// @param subnet that of this network; it contains the address
    Set<ElementId> owners(IpAddress address, Subnet subnet) {
        Set<ElementId> known = attached.get(address);
        if (known != null) {
            return known;
        }
        Set<ElementId> owners = new HashSet<>(Set.of(network));
        for (Network other : topology.all(Network.class).filter(each -> !each.id().equals(network)).toList()) {
            int prefix = subnet(other).filter(each -> each.contains(address)).map(Subnet::prefix).orElse(-1);
            if (prefix > subnet.prefix() && !address.equals(subnet.first())) {
                return Set.of(other.id());
            }
            if (prefix == subnet.prefix()) {
                owners.add(other.id());
            }
        }
        return owners;
    }

    static Optional<Subnet> subnet(Network network) {
        return network.subnet().map(String::strip).flatMap(Subnet::parse);
    }
}
