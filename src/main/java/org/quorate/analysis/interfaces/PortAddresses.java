package org.quorate.analysis.interfaces;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.Topology;

/// Decides whether the ports of a machine can have an address.
public final class PortAddresses {

    private PortAddresses() {
    }

    /// A host name is always possible, and so is any address if no port is known.
    public static boolean canHave(Topology topology, List<Port> ports, String address) {
        return ports.isEmpty() || !Addresses.isNumeric(address) || ports.stream().anyMatch(port -> mayHave(topology, port, ports, address));
    }

    /// A port without an address can have any in its subnet, unless it is in a bond whose address another port has.
    private static boolean mayHave(Topology topology, Port port, List<Port> all, String address) {
        Optional<String> own = port.fixedAddress().filter(Addresses::isNumeric);
        if (own.isPresent()) {
            return Addresses.plain(own.get()).equals(Addresses.plain(address));
        }
        Optional<Network> network = topology.find(port.network(), Network.class);
        boolean isBonded = port.address().isEmpty() && network.filter(each -> PortBond.of(all, each).isCertain()).isPresent()
                && all.stream().anyMatch(other -> other.network().equals(port.network()) && other.fixedAddress().isPresent());
        return !isBonded && network.flatMap(Network::subnet).flatMap(subnet -> Addresses.isIn(address, subnet)).orElse(true);
    }
}
