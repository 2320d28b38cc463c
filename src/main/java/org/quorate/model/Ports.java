package org.quorate.model;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/// Reads and replaces the network ports of any kind of object.
public final class Ports {

    private Ports() {
    }

    /// Returns the ports of a machine, storage or PDU. Scenarios and accepted risks refer to them by their position, from 1.
    public static List<Port> of(Element element) {
        return switch (element) {
            case Machine machine -> machine.ports();
            case SharedStorage storage -> storage.ports();
            case Pdu pdu -> pdu.port().stream().toList();
            default -> List.of();
        };
    }

    /// Returns those of [#of] that are on one network.
    public static List<Port> on(Element element, ElementId network) {
        return of(element).stream().filter(port -> port.network().equals(network)).toList();
    }

    /// Returns those of [#of], followed by the port of a host's BMC or of a fence device.
    public static List<Port> all(Element element) {
        List<Port> ports = new ArrayList<>(of(element));
        if (element instanceof Host host) {
            host.controller().flatMap(ManagementController::port).ifPresent(ports::add);
        } else if (element instanceof Primitive device) {
            device.wiring().flatMap(Primitive.Wiring::port).ifPresent(ports::add);
        }
        return List.copyOf(ports);
    }

    /// Replaces the ports that [#of] returns. A PDU keeps only the first.
    ///
    /// @throws IllegalArgumentException if the object cannot have these ports
    public static Element with(Element element, List<Port> ports) {
        return switch (element) {
            case Machine machine -> machine.withPorts(ports);
            case SharedStorage storage -> storage.withPorts(ports);
            case Pdu pdu -> pdu.withPort(ports.stream().findFirst());
            case Element other when ports.isEmpty() -> other;
            default -> throw new IllegalArgumentException(element.name() + " has no ports");
        };
    }

    /// Changes each port that [#all] returns.
    public static Element changeAll(Element element, UnaryOperator<Port> change) {
        Element changed = with(element, of(element).stream().map(change).toList());
        return switch (changed) {
            case Host host -> host.withController(
                    host.controller().map(bmc -> bmc.withPort(bmc.port().map(change))));
            case Primitive device ->
                    device.withWiring(device.wiring().map(old -> new Primitive.Wiring(old.unit(), old.power(), old.port().map(change))));
            default -> changed;
        };
    }
}
