package org.quorate.layout;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.hardware.Part;
import org.quorate.model.DirectCable;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;

/// One connection that the Hardware view draws: a port's cable, an uplink, or one half of a site link.
///
/// @param from    the port or BMC; for an uplink or site link, the whole switch or link
/// @param network the network of a port
/// @param to      the switch, site or other host; the network, if it has no switch at all; empty: not stated
/// @param label   names the network of a port, or its BMC
/// @param switchName names the switch or other host of a port; empty: not stated, or not a port
/// @param farPort the port at the other end of a direct cable, which has a cable of its own back to this one
public record Cable(Part from, Optional<ElementId> network, Optional<ElementId> to, String label, Optional<String> switchName,
        Optional<Part> farPort) {

    public Cable(Part from, Optional<ElementId> network, Optional<ElementId> to, String label, Optional<String> switchName) {
        this(from, network, to, label, switchName, Optional.empty());
    }

    /// Returns its port, and the other port of a direct cable.
    public Set<Part> ends() {
        return farPort.map(far -> Set.of(from, far)).orElse(Set.of(from));
    }

    /// Whether this is the end of a direct cable from which its one line is drawn.
    boolean beginsDirectLine() {
        return farPort.filter(far -> from.element().compareTo(far.element()) < 0).isPresent();
    }

    /// Returns the cables of all hosts, BMCs, storage and PDUs.
    public static List<Cable> ofPorts(Topology topology) {
        OfPorts ports = new OfPorts(topology);
        return topology.elements().stream().flatMap(element -> ports.of(element).stream()).toList();
    }

    /// Returns the uplinks of a switch, or the two halves of a site link. Two switches that name each other have one line.
    static List<Cable> links(Element element, Topology topology) {
        Stream<ElementId> targets = switch (element) {
            case Switch device -> device.uplinks().stream().distinct().filter(id -> topology.find(id, Switch.class)
                    .filter(other -> !other.uplinks().contains(device.id()) || device.id().compareTo(id) < 0).isPresent());
            case SiteLink link -> Stream.of(link.from(), link.to());
            default -> Stream.empty();
        };
        return targets.map(to -> new Cable(Part.of(element.id()), Optional.empty(), Optional.of(to), "", Optional.empty())).toList();
    }

    /// Lists the cables of the ports of hosts, storage and PDUs.
    static final class OfPorts {

        private static final String BMC = "BMC";

        private final Topology topology;
        private final List<ElementId> withoutSwitch = new ArrayList<>();
        private final List<ElementId> management = new ArrayList<>();

        OfPorts(Topology topology) {
            this.topology = topology;
            for (Network network : topology.all(Network.class).toList()) {
                if (topology.all(Switch.class).noneMatch(device -> device.carries(network.id()))) {
                    withoutSwitch.add(network.id());
                }
                if (network.purpose() == Network.Purpose.MANAGEMENT) {
                    management.add(network.id());
                }
            }
        }

        List<Cable> of(Element element) {
            List<Port> ports = element instanceof VirtualMachine ? List.of() : Ports.of(element);
            List<Cable> cables = new ArrayList<>();
            for (Port port : ports) {
                int number = cables.size() + 1;
                boolean isShared = element instanceof Host host && host.portSharedWithBmc().equals(Optional.of(number));
                cables.add(cable(Part.port(element.id(), number), port, networkName(port) + (isShared ? " + " + BMC : "")));
            }
            if (element instanceof Host host) {
                host.controller().filter(_ -> host.portSharedWithBmc().isEmpty())
                        .ifPresent(controller -> cables.add(ofController(Part.controller(host.id()), controller)));
            }
            return cables;
        }

        /// The label names the network unless it is the only management network.
        private Cable ofController(Part bmc, ManagementController controller) {
            if (controller.port().isEmpty()) {
                return new Cable(bmc, Optional.empty(), Optional.empty(), BMC, Optional.empty());
            }
            Port port = controller.port().get();
            return cable(bmc, port, management.equals(List.of(port.network())) ? BMC : BMC + " " + networkName(port));
        }

        private Cable cable(Part from, Port port, String label) {
            Optional<ElementId> network = Optional.of(port.network());
            DirectCable.End far = DirectCable.isIn(topology, port)
                    ? DirectCable.at(topology, from.element(), from.number()).map(cable -> cable.farFrom(from.element())).orElse(null)
                    : null;
            if (far != null) {
                return new Cable(from, network, port.through(), label, Optional.of(far.host().name()),
                        Optional.of(Part.port(far.host().id(), far.number())));
            }
            Optional<Switch> stated = topology.find(port.through(), Switch.class);
            Optional<ElementId> to = stated.map(Switch::id).or(() -> network.filter(withoutSwitch::contains));
            return new Cable(from, network, to, label, stated.map(Switch::name));
        }

        private String networkName(Port port) {
            return topology.find(port.network()).map(Element::name).orElse("?");
        }
    }
}
