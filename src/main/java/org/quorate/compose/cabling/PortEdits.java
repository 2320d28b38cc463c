package org.quorate.compose.cabling;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Part;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.ManagementController;
import org.quorate.model.Pdu;
import org.quorate.model.Port;
import org.quorate.model.SharedStorage;

/// Reads and changes the ports of machines, storage, PDUs and BMCs. A [Part] names a port or BMC.
public final class PortEdits {

    private PortEdits() {
    }

    public static boolean hasPorts(Element element) {
        return element instanceof Machine || element instanceof SharedStorage || element instanceof Pdu;
    }

    /// Returns the ports of an element, without that of its BMC.
    public static List<Port> ports(Element element) {
        return switch (element) {
            case Machine machine -> machine.ports();
            case SharedStorage storage -> storage.ports();
            case Pdu pdu -> pdu.port().stream().toList();
            default -> List.of();
        };
    }

    /// Returns the ports of an element on one network, without that of its BMC.
    public static List<Port> portsOn(Element element, ElementId network) {
        return ports(element).stream().filter(port -> port.network().equals(network)).toList();
    }

    public static Optional<Port> find(Element element, Part port) {
        if (port.aspect() == Part.Aspect.CONTROLLER) {
            return element instanceof Host host ? host.controller().flatMap(ManagementController::port) : Optional.empty();
        }
        return ports(element).stream().skip(port.number() - 1L).findFirst();
    }

    /// Replaces or removes a port. A host without a BMC gets one.
    public static Element with(Element element, Part port, Optional<Port> changed) {
        if (port.aspect() == Part.Aspect.CONTROLLER && element instanceof Host host) {
            Optional<ManagementController> bmc = host.controller();
            return host.withController(Optional.of(
                    new ManagementController(bmc.flatMap(ManagementController::address), changed,
                            bmc.flatMap(ManagementController::power))));
        }
        List<Port> ports = new ArrayList<>(ports(element));
        changed.ifPresentOrElse(other -> ports.set(port.number() - 1, other), () -> ports.remove(port.number() - 1));
        return withPorts(element, ports);
    }

    /// Cables the first port on a network whose switch is not stated, or else a new port. A PDU has only one port.
    public static Element plugged(Element element, ElementId network, Optional<ElementId> through) {
        List<Port> ports = new ArrayList<>(ports(element));
        Optional<Port> open = ports.stream().filter(port -> port.network().equals(network) && port.through().isEmpty()).findFirst();
        Port port = new Port(network, through, open.flatMap(Port::address));
        if (open.isPresent()) {
            ports.set(ports.indexOf(open.get()), port);
        } else {
            ports.add(element instanceof Pdu ? 0 : ports.size(), port);
        }
        return withPorts(element, ports);
    }

    private static Element withPorts(Element element, List<Port> ports) {
        return switch (element) {
            case Machine machine -> machine.withPorts(ports);
            case SharedStorage storage -> storage.withPorts(ports);
            case Pdu pdu -> pdu.withPort(ports.stream().findFirst());
            default -> throw new IllegalArgumentException(element.name() + " has no ports");
        };
    }
}
