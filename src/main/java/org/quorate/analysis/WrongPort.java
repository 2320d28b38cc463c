package org.quorate.analysis;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.model.Element;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.ManagementController;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.Port;
import org.quorate.model.Primitive;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.model.Topology;

/// A port on a switch that does not carry its network.
public record WrongPort(Element owner, Switch device, Network network) {

    public static List<WrongPort> in(Topology topology) {
        return topology.elements().stream().flatMap(owner -> ports(owner).flatMap(port -> of(topology, owner, port).stream())).distinct()
                .toList();
    }

    private static Stream<Port> ports(Element element) {
        return switch (element) {
            case Host host -> Stream.concat(host.ports().stream(), host.controller().flatMap(ManagementController::port).stream());
            case Machine machine -> machine.ports().stream();
            case SharedStorage storage -> storage.ports().stream();
            case Pdu pdu -> pdu.port().stream();
            case Primitive device -> device.wiring().flatMap(Primitive.Wiring::port).stream();
            default -> Stream.empty();
        };
    }

    private static Optional<WrongPort> of(Topology topology, Element owner, Port port) {
        return topology.find(port.through(), Switch.class).filter(device -> !device.carries(port.network()))
                .flatMap(device -> topology.find(port.network(), Network.class).map(network -> new WrongPort(owner, device, network)));
    }
}
