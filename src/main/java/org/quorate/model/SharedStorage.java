package org.quorate.model;

import java.util.List;
import java.util.Optional;

/// Storage that several machines reach.
///
/// @param place    the [Rack] or [Site] it stands in, or the [Machine] that serves it
/// @param protocol `iSCSI`, `FC`, `NFS` ...
public record SharedStorage(ElementId id, String name, Optional<ElementId> place, Optional<String> protocol, List<Lun> luns,
                            List<PowerSupply> supplies, List<Port> ports) implements Equipment {

    public SharedStorage {
        luns = List.copyOf(luns);
        supplies = List.copyOf(supplies);
        ports = List.copyOf(ports);
    }

    /// A volume of the storage.
    ///
    /// @param device the path under which machines see it; an SBD disk is recognised by it
    /// @param size   in GiB
    /// @param users  the machines that see it; empty: all
    /// @param mirrors the other storages that hold a copy of it
    /// @param witness the [Site] of the witness that lets a copy serve without the others
    public record Lun(String name, Optional<String> device, Optional<Integer> size, List<ElementId> users, List<ElementId> mirrors,
                      Optional<ElementId> witness) {

        public Lun {
            users = List.copyOf(users);
            mirrors = List.copyOf(mirrors);
        }

        /// Whether a device path is this volume or one of its partitions.
        public boolean holds(String path) {
            return device.filter(path::startsWith).filter(own -> path.equals(own) || path.substring(own.length()).matches("-part\\d+")).isPresent();
        }

        public Lun withMirrors(List<ElementId> newMirrors) {
            return new Lun(name, device, size, users, newMirrors, witness);
        }

        public Lun withWitness(Optional<ElementId> newWitness) {
            return new Lun(name, device, size, users, mirrors, newWitness);
        }

        public Lun withUsers(List<ElementId> newUsers) {
            return new Lun(name, device, size, newUsers, mirrors, witness);
        }
    }

    @Override
    public SharedStorage withPlace(Optional<ElementId> newPlace) {
        return new SharedStorage(id, name, newPlace, protocol, luns, supplies, ports);
    }

    @Override
    public SharedStorage withSupplies(List<PowerSupply> newSupplies) {
        return new SharedStorage(id, name, place, protocol, luns, newSupplies, ports);
    }

    public SharedStorage withLuns(List<Lun> newLuns) {
        return new SharedStorage(id, name, place, protocol, newLuns, supplies, ports);
    }

    public SharedStorage withPorts(List<Port> newPorts) {
        return new SharedStorage(id, name, place, protocol, luns, supplies, newPorts);
    }
}
