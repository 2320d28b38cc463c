package org.quorate.advice.cure;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.analysis.hardware.SharedVolume;
import org.quorate.compose.Draft;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.PlaceTree;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;
import org.quorate.text.Identifiers;
import org.quorate.text.Names;

/// Moves all data from the disks inside machines to shared storage. It buys an array only if none works.
final class MoveData implements StandardDesign {

    private static final int MOST_ARRAYS = 2;
    private static final int NAMED = 3;

    @Override
    public List<Candidate> against(Trouble trouble) {
        List<LocalVolume> volumes = LocalData.in(trouble);
        if (volumes.isEmpty()) {
            return List.of();
        }
        List<SharedStorage> arrays = LocalData.arraysFor(volumes, trouble);
        if (!arrays.isEmpty()) {
            return arrays.stream().limit(MOST_ARRAYS)
                    .map(array -> moving(volumes, array, Edit.of("", design -> design), Effort.CONFIGURATION, trouble)).toList();
        }
        NewArray added = NewArray.in(place(trouble), trouble);
        return List.of(moving(volumes, added.array(), added.edit(), Effort.MACHINE, trouble));
    }

    /// Returns the rack or site of a node that survives.
    private static Optional<ElementId> place(Trouble trouble) {
        PlaceTree places = PlaceTree.of(trouble.topology());
        return trouble.usable().flatMap(node -> node.machine().flatMap(trouble.topology()::find).stream())
                .flatMap(machine -> places.around(machine).stream()).filter(place -> place instanceof Rack || place instanceof Site)
                .map(Element::id).findFirst();
    }

    /// @param preparation adds the array, if it is new
    private static Candidate moving(List<LocalVolume> volumes, SharedStorage array, Edit preparation, Effort effort, Trouble trouble) {
        Draft draft = new Draft(trouble.design(), trouble.facts());
        String label = "Move the disks of %s from %s to %s".formatted(listed(volumes.stream().map(LocalVolume::owner)),
                listed(volumes.stream().map(LocalVolume::disk)), array.name());
        Edit edit = Edit.of(label, design -> design).then(preparation);
        Set<String> taken = new HashSet<>();
        SharedVolume.in(trouble.topology()).forEach(volume -> volume.lun().device().ifPresent(taken::add));
        for (LocalVolume volume : volumes) {
            String device = Identifiers.unique("/dev/mapper/" + volume.name(), 2, taken::add);
            edit = edit.then(volume.lun().isEmpty() ? volume.linkedTo(array, draft) : volume.storedOn(array, device, List.of(), draft));
            if (volume.lun().isPresent() && !volume.keepsPath()) {
                edit = edit.assuming(List.of(new Assumed("device", device)));
            }
        }
        return new Candidate(edit, Optional.of(volumes.getFirst().owner().id()), effort, notes(volumes, array), false);
    }

    /// The move of a VM's disks is a manual step.
    private static List<Note> notes(List<LocalVolume> volumes, SharedStorage array) {
        List<Element> others = volumes.stream().map(LocalVolume::owner).filter(owner -> !(owner instanceof VirtualMachine)).toList();
        return others.isEmpty() ? List.of()
                : List.of(new Note("Stop %s, and copy the data to volumes of %s that all nodes see."
                        .formatted(listed(others.stream()), array.name()), List.of(array.name())));
    }

    private static String listed(Stream<? extends Element> objects) {
        return Names.listed(objects.map(Element::name).distinct().toList(), NAMED);
    }
}
