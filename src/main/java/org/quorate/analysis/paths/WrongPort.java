package org.quorate.analysis.paths;

import java.util.List;
import java.util.Optional;
import org.quorate.model.Element;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.Switch;
import org.quorate.model.Topology;

/// A port on a switch that does not carry its network.
public record WrongPort(Element owner, Switch device, Network network) {

    public static List<WrongPort> in(Topology topology) {
        return topology.elements().stream().flatMap(owner -> Ports.all(owner).stream().flatMap(port -> of(topology, owner, port).stream()))
                .distinct().toList();
    }

    private static Optional<WrongPort> of(Topology topology, Element owner, Port port) {
        return topology.find(port.through(), Switch.class).filter(device -> !device.carries(port.network()))
                .flatMap(device -> topology.find(port.network(), Network.class).map(network -> new WrongPort(owner, device, network)));
    }
}
