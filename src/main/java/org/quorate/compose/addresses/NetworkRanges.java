package org.quorate.compose.addresses;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.address.IpAddress;
import org.quorate.address.Subnet;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.Links;
import org.quorate.compose.cabling.BmcAddresses;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.Topology;

/// Proposes the range of addresses of each network: its subnet, else that of its addresses, else one that nothing uses.
final class NetworkRanges {

    private static final IpAddress FIRST = IpAddress.parseV4("10.0.0.0").orElseThrow();

    private final Map<Optional<ElementId>, Subnet> ranges = new HashMap<>();
    private final List<Subnet> taken = new ArrayList<>();

    NetworkRanges(Topology topology, Facts facts) {
        for (Network network : topology.all(Network.class).toList()) {
            network.subnet().map(String::strip).flatMap(Subnet::parseV4).ifPresent(net -> ranges.put(Optional.of(network.id()), net));
        }
        for (ClusterNode node : topology.all(ClusterNode.class).toList()) {
            for (int link = 0; link < node.addresses().size(); link++) {
                note(Links.of(facts).network(link), Optional.of(node.addresses().get(link)));
            }
        }
        for (Element element : topology.elements()) {
            Ports.all(element).forEach(port -> note(Optional.of(port.network()), port.fixedAddress()));
        }
        BmcAddresses bmcs = new BmcAddresses(facts);
        topology.all(Host.class).filter(host -> host.bmcPort().isPresent())
                .forEach(host -> note(host.bmcPort().map(Port::network), bmcs.of(host)));
        taken.addAll(ranges.values());
    }

    private void note(Optional<ElementId> network, Optional<String> address) {
        address.flatMap(IpAddress::parseV4).ifPresent(known -> ranges.putIfAbsent(network, known.usualSubnet()));
    }

    /// Returns the address with a number in a network, or the first address of a smaller network.
    ///
    /// @param network empty: the network of the first Corosync link, if the design does not specify it
    /// @param usual   the preferred third number of a new range
    String address(Optional<ElementId> network, int usual, int number) {
        return address(ranges.computeIfAbsent(network, _ -> unused(usual)), number);
    }

    /// Returns an address in a range of its own, for a network that the design does not specify.
    String apart(int usual, int number) {
        return address(unused(usual), number);
    }

    private static String address(Subnet range, int number) {
        return range.host(number).or(() -> range.host(1)).orElse(range.first()).toString();
    }

    private Subnet unused(int usual) {
        Subnet range = FIRST.plus((long) usual << 8).usualSubnet();
        for (int step = 0; step < 1 << 16 && isTaken(range); step++) {
            range = range.first().plus(1 << 8).usualSubnet();
        }
        taken.add(range);
        return range;
    }

    private boolean isTaken(Subnet range) {
        return taken.stream().anyMatch(other -> other.contains(range.first()) || range.contains(other.first()));
    }
}
