package org.quorate.analysis.hardware;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.PlaceTree;
import org.quorate.model.Sbd;
import org.quorate.model.SharedStorage;
import org.quorate.model.SharedStorage.Lun;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;

/// A volume with all its copies.
///
/// @param copies the storages, of which any one serves
public record SharedVolume(Lun lun, List<ElementId> copies) {

    /// Lists each volume once, also if its mirror repeats it with the same device or name.
    public static List<SharedVolume> in(Topology topology) {
        List<SharedVolume> volumes = new ArrayList<>();
        topology.all(SharedStorage.class).forEach(storage -> storage.luns().forEach(lun -> {
            SharedVolume volume = new SharedVolume(lun, List.of(storage.id())).withCopies(lun.mirrors());
            for (SharedVolume earlier : List.copyOf(volumes)) {
                if (earlier.isSameAs(volume)) {
                    volumes.remove(earlier);
                    volume = earlier.lun.device().isPresent() ? earlier.joinedWith(volume) : volume.joinedWith(earlier);
                }
            }
            volumes.add(volume);
        }));
        return List.copyOf(volumes);
    }

    /// Returns the volumes that may hold the disks of a VM. If no disk names one, these are all volumes of its storage but SBD disks.
    public static List<SharedVolume> of(VirtualMachine vm, List<SharedVolume> volumes, Topology topology) {
        List<SharedVolume> named = volumes.stream().filter(volume -> vm.disks().stream().anyMatch(volume::holds)).toList();
        List<String> sbdDisks = topology.cluster().sbd().map(Sbd::disks).orElse(List.of());
        List<SharedVolume> all = new ArrayList<>(named);
        for (ElementId storage : vm.storage()) {
            if (named.stream().anyMatch(volume -> volume.copies.contains(storage))) {
                continue;
            }
            Lun unknown = new Lun(topology.find(storage).map(Element::name).orElse(storage.value()), Optional.empty(), Optional.empty(),
                    List.of(), List.of(), Optional.empty());
            List<SharedVolume> possible = volumes.stream().filter(volume -> sbdDisks.stream().noneMatch(volume::holds))
                    .filter(volume -> volume.copies.contains(storage))
                    .map(volume -> new SharedVolume(unknown.withWitness(volume.lun.witness()), volume.copies)).distinct().toList();
            all.addAll(possible.isEmpty() ? List.of(new SharedVolume(unknown, List.of(storage))) : possible);
        }
        return all;
    }

    public boolean holds(String device) {
        return lun.holds(device);
    }

    private boolean isSameAs(SharedVolume other) {
        boolean haveDevices = lun.device().isPresent() && other.lun.device().isPresent();
        return (haveDevices ? lun.device().equals(other.lun.device()) : lun.name().equals(other.lun.name()))
                && !Collections.disjoint(copies, other.copies);
    }

    /// Returns the site of the witness if a copy loses its quorum with that site, because another copy is located there, or may be.
    public Optional<ElementId> witnessNeededBy(ElementId copy, PlaceTree places) {
        return lun.witness().filter(site -> !places.site(copy).equals(Optional.of(site))).filter(site -> copies.stream()
                .anyMatch(other -> !other.equals(copy) && places.site(other).map(site::equals).orElse(true)));
    }

    private SharedVolume joinedWith(SharedVolume other) {
        return new SharedVolume(lun.withWitness(lun.witness().or(other.lun::witness)), copies).withCopies(other.copies);
    }

    private SharedVolume withCopies(List<ElementId> more) {
        return new SharedVolume(lun, Stream.concat(copies.stream(), more.stream()).distinct().toList());
    }
}
