package org.quorate.analysis.preparation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.interfaces.PortBond;
import org.quorate.model.DirectCable;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.Topology;

/// Lists the bonds that predictions assume for a machine. A VM needs none, because its host has them.
record BondNeeds(Topology topology) {

    List<Need> of(PreparedHost prepared) {
        List<Need> needs = new ArrayList<>();
        Host host = topology.find(prepared.machine(), Host.class).orElse(null);
        if (host == null) {
            return needs;
        }
        for (Network network : topology.all(Network.class).toList()) {
            List<Port> ports = Ports.on(host, network.id());
            long peers = ports.stream().filter(port -> DirectCable.isIn(topology, port)).map(Port::through).distinct().count();
            if (peers > 1) {
                needs.add(new Need.ManualCheck("a route or broadcast bond to each host of the mesh " + network.name()));
            } else if (!ports.isEmpty() && PortBond.of(ports, network).isCertain()) {
                needs.add(need(network, ports));
            }
        }
        return needs;
    }

    /// Ports with an address each, or on a network without addresses, can also be the paths of a multipath device.
    private static Need need(Network network, List<Port> ports) {
        int count = Math.max(2, ports.size());
        List<String> addresses = ports.stream().flatMap(port -> port.fixedAddress().stream()).distinct().toList();
        Optional<String> subnet = network.subnet().or(() -> addresses.stream().filter(Addresses::isNumeric).findFirst());
        if (subnet.isEmpty() || addresses.size() > 1) {
            return new Need.ManualCheck("a bond or multipath over %d ports on the network %s".formatted(count, network.name()));
        }
        return new Need.Bond(network.name(), subnet.get(), count);
    }
}
