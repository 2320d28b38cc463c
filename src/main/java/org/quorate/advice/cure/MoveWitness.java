package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.hardware.SharedVolume;
import org.quorate.model.ElementId;
import org.quorate.model.PlaceTree;
import org.quorate.model.SharedStorage;
import org.quorate.model.SharedStorage.Lun;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;

/// Moves the witness of mirrored volumes from a site with a copy to a third site.
final class MoveWitness implements Cure {

    @Override
    public List<Candidate> against(Trouble trouble) {
        List<ElementId> withCopies = SharedVolume.in(trouble.topology()).stream().filter(volume -> volume.copies().size() > 1)
                .flatMap(volume -> sites(volume.copies(), trouble).stream()).toList();
        Optional<ElementId> shown = trouble.topology().all(SharedStorage.class)
                .filter(storage -> storage.luns().stream().anyMatch(lun -> lun.witness().isPresent())).map(SharedStorage::id).findFirst();
        return edit(trouble, Destination.thirdSite(withCopies, trouble)).stream()
                .map(edit -> new Candidate(edit, shown, Candidate.Effort.MACHINE)).toList();
    }

    /// Also gives a witness to a mirror between two sites that specifies none. Empty: no volume needs the third site.
    static Optional<Edit> edit(Trouble trouble, Destination third) {
        List<ElementId> changed = trouble.topology().all(SharedStorage.class)
                .filter(storage -> !withWitness(storage, third, trouble).equals(storage)).map(SharedStorage::id).toList();
        Edit edit = Edit.put("Move the witness of the mirror to " + third.phrase(), third.added());
        for (ElementId id : changed) {
            edit = edit.then(
                    Edit.of("", design -> Changes.element(design, id, SharedStorage.class, each -> withWitness(each, third, trouble))));
        }
        return changed.isEmpty() ? Optional.empty() : Optional.of(edit);
    }

    private static SharedStorage withWitness(SharedStorage storage, Destination third, Trouble trouble) {
        List<Lun> luns = new ArrayList<>();
        for (Lun lun : storage.luns()) {
            List<ElementId> sites = sites(Stream.concat(Stream.of(storage.id()), lun.mirrors().stream()).toList(), trouble);
            boolean isNeeded = lun.witness().map(sites::contains).orElse(sites.size() > 1) && !sites.contains(third.place());
            luns.add(isNeeded ? lun.withWitness(third.site()) : lun);
        }
        return storage.withLuns(luns);
    }

    private static List<ElementId> sites(List<ElementId> storages, Trouble trouble) {
        return storages.stream().flatMap(id -> PlaceTree.of(trouble.topology()).site(id).stream()).distinct().toList();
    }
}
