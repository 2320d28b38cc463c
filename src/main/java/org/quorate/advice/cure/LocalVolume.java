package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.compose.Draft;
import org.quorate.compose.services.ResourceSelection;
import org.quorate.compose.services.ResourceStorage;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.SharedStorage;
import org.quorate.model.SharedStorage.Lun;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.text.Identifiers;

/// Data whose only copy is on the disks inside a machine.
///
/// @param lun       empty: the design specifies only the storage of a VM
/// @param owner     the first user, or its VM
/// @param path      the device or image file that the users open; empty: not known
/// @param keepsPath whether the path stays when the data moves, like that of a logical volume
record LocalVolume(SharedStorage disk, Optional<Lun> lun, Element owner, Optional<String> path, boolean keepsPath, List<Primitive> users) {

    String name() {
        return lun.map(Lun::name).orElse(owner.name());
    }

    /// Makes it a volume that all machines see.
    ///
    /// @param device its new path, unless it keeps its path
    Edit storedOn(SharedStorage target, String device, List<ElementId> mirrors, Draft draft) {
        Edit edit = Edit.of("", design -> withVolume(withoutVolume(design), target, device, mirrors)).then(linkedTo(target, draft));
        if (keepsPath) {
            return edit;
        }
        for (Primitive user : users) {
            Optional<VirtualMachine> vm = draft.topology().find(user.machine(), VirtualMachine.class);
            edit = edit.then(vm.isPresent() ? withDisk(vm.get(), device) : new ResourceStorage(new ResourceSelection(draft, List.of(user)))
                    .use(new ResourceStorage.Volume(name(), target, Optional.empty(), Optional.of(device)), Optional.empty()));
        }
        return edit;
    }

    /// Replaces the storage of its VMs.
    Edit linkedTo(SharedStorage target, Draft draft) {
        Edit edit = Edit.of("", design -> design);
        for (Primitive user : users) {
            for (VirtualMachine vm : draft.topology().find(user.machine(), VirtualMachine.class).stream().toList()) {
                edit = edit.then(Edit.of("", design -> Changes.element(design, vm.id(), VirtualMachine.class, own -> own
                        .withStorage(own.storage().stream().map(id -> id.equals(disk.id()) ? target.id() : id).distinct().toList()))));
            }
        }
        return edit;
    }

    private Design withoutVolume(Design design) {
        return Changes.element(design, disk.id(), SharedStorage.class,
                own -> own.withLuns(own.luns().stream().filter(each -> !lun.equals(Optional.of(each))).toList()));
    }

    private Design withVolume(Design design, SharedStorage target, String device, List<ElementId> mirrors) {
        return Changes.element(design, target.id(), SharedStorage.class, own -> {
            List<String> taken = own.luns().stream().map(Lun::name).toList();
            Lun volume = new Lun(Identifiers.unique(name(), 2, each -> !taken.contains(each)),
                    keepsPath ? lun.flatMap(Lun::device) : Optional.of(device), lun.flatMap(Lun::size), List.of(), mirrors, Optional
                            .empty());
            return own.withLuns(Stream.concat(own.luns().stream(), Stream.of(volume)).toList());
        });
    }

    private Edit withDisk(VirtualMachine vm, String device) {
        return Edit.of("", design -> Changes.element(design, vm.id(), VirtualMachine.class, own -> {
            List<String> disks = new ArrayList<>(own.disks());
            path.filter(disks::contains).ifPresentOrElse(old -> disks.set(disks.indexOf(old), device), () -> disks.add(device));
            return own.withDisks(disks);
        }));
    }
}
