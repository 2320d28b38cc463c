package org.quorate.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A virtual machine. A VM that the cluster manages stands where the cluster starts it, so [#host()] speaks only of
/// machines that the cluster does not manage (cluster nodes, remote nodes and unmanaged VMs).
///
/// @param host     the [Host] it runs on
/// @param memory   in MiB
/// @param storage  the [SharedStorage] its disks are on; empty: local or not known
/// @param drifting whether the hypervisor may migrate it on its own account (DRS and the like)
/// @param reserved whether its processor and memory are reserved
/// @param disks    the paths of its image files and block devices on the host; empty: none is known
/// @param zone     the [Site] that is its cloud zone; it counts only without a host
public record VirtualMachine(ElementId id, String name, Optional<ElementId> host, List<Port> ports, Optional<Integer> cores,
                             Optional<Integer> memory, List<ElementId> storage, boolean drifting,
                             Optional<Boolean> reserved, List<String> disks, Optional<ElementId> zone,
                             Map<String, String> interfaces, Map<String, String> resolves) implements Machine {

    public VirtualMachine {
        ports = List.copyOf(ports);
        storage = List.copyOf(storage);
        disks = List.copyOf(disks);
        interfaces = Ordered.copyOf(interfaces);
        resolves = Ordered.copyOf(resolves);
    }

    /// A virtual machine of which nothing but the name is known.
    public static VirtualMachine named(ElementId id, String name) {
        return new VirtualMachine(id, name, Optional.empty(), List.of(), Optional.empty(), Optional.empty(), List.of(),
                false, Optional.empty(), List.of(), Optional.empty(), Map.of(), Map.of());
    }

    public VirtualMachine withHost(Optional<ElementId> newHost) {
        return new VirtualMachine(id, name, newHost, ports, cores, memory, storage, drifting, reserved, disks, zone, interfaces, resolves);
    }

    @Override
    public VirtualMachine withPorts(List<Port> newPorts) {
        return new VirtualMachine(id, name, host, newPorts, cores, memory, storage, drifting, reserved, disks, zone, interfaces, resolves);
    }

    @Override
    public VirtualMachine withNetworkNames(Map<String, String> newInterfaces, Map<String, String> newResolves) {
        return new VirtualMachine(id, name, host, ports, cores, memory, storage, drifting, reserved, disks, zone, newInterfaces,
                newResolves);
    }

    public VirtualMachine withStorage(List<ElementId> newStorage) {
        return new VirtualMachine(id, name, host, ports, cores, memory, newStorage, drifting, reserved, disks, zone, interfaces, resolves);
    }

    public VirtualMachine withDrifting(boolean newDrifting) {
        return new VirtualMachine(id, name, host, ports, cores, memory, storage, newDrifting, reserved, disks, zone, interfaces, resolves);
    }

    public VirtualMachine withReserved(Optional<Boolean> newReserved) {
        return new VirtualMachine(id, name, host, ports, cores, memory, storage, drifting, newReserved, disks, zone, interfaces, resolves);
    }

    public VirtualMachine withDisks(List<String> newDisks) {
        return new VirtualMachine(id, name, host, ports, cores, memory, storage, drifting, reserved, newDisks, zone, interfaces, resolves);
    }

    public VirtualMachine withZone(Optional<ElementId> newZone) {
        return new VirtualMachine(id, name, host, ports, cores, memory, storage, drifting, reserved, disks, newZone, interfaces, resolves);
    }

    /// Returns its host, or else its zone.
    public Optional<ElementId> place() {
        return host.or(() -> zone);
    }

    /// Whether a cloud provides its host, power and network.
    public boolean isInZone() {
        return host.isEmpty() && zone.isPresent();
    }
}
