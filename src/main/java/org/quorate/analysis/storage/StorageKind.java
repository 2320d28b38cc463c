package org.quorate.analysis.storage;

import java.util.List;
import org.quorate.model.PlaceTree;
import org.quorate.model.Sbd;
import org.quorate.model.SharedStorage;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;

/// What a supplier delivers for a storage object.
public enum StorageKind {

    ARRAY("array"), LOCAL_DISK("local disk"),
    /// serves only SBD disks, which need a few megabytes
    SBD_TARGET("iSCSI target");

    private final String noun;

    StorageKind(String noun) {
        this.noun = noun;
    }

    public static StorageKind of(SharedStorage storage, Topology topology) {
        if (PlaceTree.of(topology).isInMachine(storage)) {
            return LOCAL_DISK;
        }
        List<String> disks = topology.cluster().sbd().map(Sbd::disks).orElse(List.of());
        boolean hasOnlySbdDisks = !storage.luns().isEmpty() && storage.luns().stream().allMatch(lun -> disks.stream().anyMatch(lun::holds));
        return hasOnlySbdDisks && !holdsData(storage, topology) ? SBD_TARGET : ARRAY;
    }

    /// Virtual disks and mirrors need no volume in the design.
    private static boolean holdsData(SharedStorage storage, Topology topology) {
        return topology.all(VirtualMachine.class).anyMatch(vm -> vm.storage().contains(storage.id())) || topology.all(SharedStorage.class)
                .flatMap(other -> other.luns().stream()).anyMatch(lun -> lun.mirrors().contains(storage.id()));
    }

    public String noun() {
        return noun;
    }
}
