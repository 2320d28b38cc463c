package org.quorate.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A physical machine.
///
/// @param place      the [Rack] or [Site] it stands in
/// @param watchdog   device file of its hardware watchdog, or `softdog`
/// @param memory     in MiB
/// @param hypervisor what runs virtual machines on it (`KVM`); empty: none do
public record Host(ElementId id, String name, Optional<ElementId> place, List<PowerSupply> supplies, List<Port> ports,
                   Optional<ManagementController> controller, Optional<String> watchdog, Optional<Integer> cores,
                   Optional<Integer> memory, Optional<String> hypervisor, Map<String, String> interfaces,
                   Map<String, String> resolves) implements Machine, Equipment {

    public Host {
        supplies = List.copyOf(supplies);
        ports = List.copyOf(ports);
        interfaces = Ordered.copyOf(interfaces);
        resolves = Ordered.copyOf(resolves);
    }

    /// A host of which nothing but the name is known.
    public static Host named(ElementId id, String name) {
        return new Host(id, name, Optional.empty(), List.of(), List.of(), Optional.empty(), Optional.empty(),
                Optional.empty(), Optional.empty(), Optional.empty(), Map.of(), Map.of());
    }

    @Override
    public Host withPlace(Optional<ElementId> newPlace) {
        return new Host(id, name, newPlace, supplies, ports, controller, watchdog, cores, memory, hypervisor, interfaces, resolves);
    }

    @Override
    public Host withSupplies(List<PowerSupply> newSupplies) {
        return new Host(id, name, place, newSupplies, ports, controller, watchdog, cores, memory, hypervisor, interfaces, resolves);
    }

    @Override
    public Host withPorts(List<Port> newPorts) {
        return new Host(id, name, place, supplies, newPorts, controller, watchdog, cores, memory, hypervisor, interfaces, resolves);
    }

    @Override
    public Host withNetworkNames(Map<String, String> newInterfaces, Map<String, String> newResolves) {
        return new Host(id, name, place, supplies, ports, controller, watchdog, cores, memory, hypervisor, newInterfaces, newResolves);
    }

    public Host withController(Optional<ManagementController> newController) {
        return new Host(id, name, place, supplies, ports, newController, watchdog, cores, memory, hypervisor, interfaces, resolves);
    }

    public Host withWatchdog(Optional<String> newWatchdog) {
        return new Host(id, name, place, supplies, ports, controller, newWatchdog, cores, memory, hypervisor, interfaces, resolves);
    }

    /// Returns the number of the port that the BMC shares, if the host has that port.
    public Optional<Integer> portSharedWithBmc() {
        return controller.flatMap(ManagementController::sharedPort).filter(number -> number >= 1 && number <= ports.size());
    }

    /// Returns the connection of the BMC. If it shares a port, it has that port's switch, and its network unless it specifies a VLAN.
    public Optional<Port> bmcPort() {
        Optional<Port> own = controller.flatMap(ManagementController::port);
        return portSharedWithBmc().map(number -> ports.get(number - 1))
                .map(shared -> new Port(own.orElse(shared).network(), shared.through(), own.flatMap(Port::address))).or(() -> own);
    }
}
