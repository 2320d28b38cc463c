package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.model.ElementId;
import org.quorate.model.SharedStorage;
import org.quorate.model.SharedStorage.Lun;
import org.quorate.model.Site;
import org.quorate.model.edit.Edit;

/// Moves the witness of mirrored volumes from a site with a copy to a third site.
final class MoveWitness implements Cure {

    @Override
    public List<Candidate> against(Trouble trouble) {
        Installation installation = new Installation(trouble);
        Set<ElementId> withCopies = trouble.topology().all(SharedStorage.class).flatMap(each -> installation.site(each.place()).stream())
                .collect(Collectors.toSet());
        Destination third = trouble.topology().all(Site.class).filter(site -> !withCopies.contains(site.id())).findFirst()
                .map(site -> Destination.existing(site.id(), trouble)).orElseGet(() -> Destination.newSite("witness-site", false, trouble));
        List<SharedStorage> changed = new ArrayList<>();
        for (SharedStorage storage : trouble.topology().all(SharedStorage.class).toList()) {
            List<Lun> luns = new ArrayList<>(storage.luns());
            luns.replaceAll(lun -> lun.witness().filter(withCopies::contains).isPresent() ? lun.withWitness(third.site()) : lun);
            if (!luns.equals(storage.luns())) {
                changed.add(storage.withLuns(luns));
            }
        }
        if (changed.isEmpty()) {
            return List.of();
        }
        Edit edit = Edit.put("Move the witness of the mirror to " + third.phrase(), third.added()).then(Edit.put("", changed));
        return List.of(new Candidate(edit, Optional.of(changed.getFirst().id()), Candidate.Effort.MACHINE));
    }
}
