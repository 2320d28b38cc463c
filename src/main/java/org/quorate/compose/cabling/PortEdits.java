package org.quorate.compose.cabling;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.hardware.Part;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.ManagementController;
import org.quorate.model.Pdu;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.SharedStorage;

/// Reads and changes the ports of machines, storage, PDUs and BMCs. A [Part] names a port or BMC.
public final class PortEdits {

    private PortEdits() {
    }

    public static boolean hasPorts(Element element) {
        return element instanceof Machine || element instanceof SharedStorage || element instanceof Pdu;
    }

    public static Optional<Port> find(Element element, Part port) {
        if (port.aspect() == Part.Aspect.CONTROLLER) {
            return element instanceof Host host ? host.controller().flatMap(ManagementController::port) : Optional.empty();
        }
        return Ports.of(element).stream().skip(port.number() - 1L).findFirst();
    }

    /// Replaces or removes a port. A host without a BMC gets one.
    public static Element with(Element element, Part port, Optional<Port> changed) {
        if (port.aspect() == Part.Aspect.CONTROLLER && element instanceof Host host) {
            Optional<ManagementController> bmc = host.controller();
            return host.withController(Optional.of(
                    new ManagementController(bmc.flatMap(ManagementController::address), changed,
                            bmc.flatMap(ManagementController::power), Optional.empty())));
        }
        List<Port> ports = new ArrayList<>(Ports.of(element));
        changed.ifPresentOrElse(other -> ports.set(port.number() - 1, other), () -> ports.remove(port.number() - 1));
        return Ports.with(element, ports);
    }

    /// Cables the first port on a network whose switch is not stated, or else a new port. A PDU has only one port.
    public static Element plugged(Element element, ElementId network, Optional<ElementId> through) {
        List<Port> ports = new ArrayList<>(Ports.of(element));
        Optional<Port> open = ports.stream().filter(port -> port.network().equals(network) && port.through().isEmpty()).findFirst();
        Port port = new Port(network, through, open.flatMap(Port::address));
        if (open.isPresent()) {
            ports.set(ports.indexOf(open.get()), port);
        } else {
            ports.add(element instanceof Pdu ? 0 : ports.size(), port);
        }
        return Ports.with(element, ports);
    }
}
