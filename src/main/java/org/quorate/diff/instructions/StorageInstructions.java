package org.quorate.diff.instructions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.diff.instructions.Delta.Changed;
import org.quorate.model.ElementId;
import org.quorate.model.PlaceTree;
import org.quorate.model.SharedStorage;
import org.quorate.model.SharedStorage.Lun;
import org.quorate.model.VirtualMachine;
import org.quorate.text.Names;

/// Describes new volumes and SBD disks, mirrors with their witnesses, and moved disks.
record StorageInstructions(Delta delta) {

    List<Instruction> all() {
        Sentences sbdDisks = new Sentences();
        Sentences volumes = new Sentences();
        for (SharedStorage storage : delta.after().all(SharedStorage.class).toList()) {
            List<Lun> earlier = delta.before().find(storage.id(), SharedStorage.class).map(SharedStorage::luns).orElse(List.of());
            for (Lun lun : storage.luns()) {
                Optional<Lun> old = earlier.stream().filter(each -> each.name().equals(lun.name())).findFirst();
                if (old.isEmpty() && isSbdDisk(lun)) {
                    sbdDisks.add("Create an SBD LUN on", storage, "");
                } else {
                    addVolume(storage, old, lun, volumes);
                }
            }
        }
        List<Instruction> sentences = new ArrayList<>(volumes.cover(delta, Delta::names));
        sentences.addAll(sbdDisks.cover(delta, arrays -> (arrays.size() > 1 ? "each of " : "") + Delta.names(arrays)));
        sentences.addAll(ofMovedDisks());
        return sentences;
    }

    private boolean isSbdDisk(Lun lun) {
        return delta.later().sbd().disks().value().orElse(List.of()).stream().anyMatch(lun::holds);
    }

    private void addVolume(SharedStorage storage, Optional<Lun> old, Lun lun, Sentences sentences) {
        List<ElementId> mirrors = Delta.without(lun.mirrors(), old.map(Lun::mirrors).orElse(List.of()));
        if (!mirrors.isEmpty()) {
            String witness = lun.witness().map(site -> ", with a witness in " + delta.name(site)).orElse("");
            String start = PlaceTree.of(delta.after()).isInMachine(storage) ? "Replicate the volume %s from".formatted(lun.name())
                    : "Mirror";
            sentences.add(start, storage, " to " + delta.namesOf(mirrors) + witness);
        } else if (old.isEmpty()) {
            sentences.add("Create the volume %s on".formatted(lun.name()), storage, "");
        } else if (lun.witness().isPresent() && !lun.witness().equals(old.get().witness())) {
            sentences.add("Run the mirror witness of", storage, delta.in(lun.witness()));
        }
        List<ElementId> users = Delta.without(lun.users(), old.map(Lun::users).orElse(lun.users()));
        if (!users.isEmpty()) {
            sentences.add("Map volume %s of".formatted(lun.name()), storage, " to " + delta.namesOf(users));
        }
    }

    private List<Instruction> ofMovedDisks() {
        Sentences sentences = new Sentences();
        for (Changed<VirtualMachine> vm : delta.changed(VirtualMachine.class)) {
            List<ElementId> targets = Delta.without(vm.now().storage(), vm.old().storage());
            if (!targets.isEmpty()) {
                List<ElementId> origins = Delta.without(vm.old().storage(), vm.now().storage());
                String origin = origins.isEmpty() ? "" : " from " + delta.namesOf(origins);
                sentences.add("Move the disks of", vm.now(), origin + " to " + delta.namesOf(targets));
            }
            List<String> disks = Delta.without(vm.now().disks(), vm.old().disks());
            if (!disks.isEmpty()) {
                sentences.add("Use %s for the disks of".formatted(Names.listed(disks)), vm.now(), "");
            }
        }
        return sentences.cover(delta, Delta::names);
    }
}
