package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.compose.Draft;
import org.quorate.compose.drop.NewFeed;
import org.quorate.compose.drop.NewPdu;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.fencing.PowerCords;
import org.quorate.simulate.fencing.PowerSources;

/// Connects objects to power that is independent of their present feed, and adds the feeds and PDUs that this needs.
///
/// @param doubled the objects that get a second power supply, unless they have several
/// @param moved   the objects whose only cord is moved
record Repowering(Trouble trouble, List<Equipment> doubled, List<Equipment> moved) {

    Candidate candidate(String label, Candidate.Effort effort) {
        Edit edit = trouble.edit(label, this::in);
        return new Candidate(edit, all().findFirst().map(Equipment::id), effort);
    }

    private Stream<Equipment> all() {
        return Stream.concat(doubled.stream(), moved.stream());
    }

    private Edit in(Draft start) {
        List<Equipment> present = all().flatMap(each -> start.find(each.id(), Equipment.class).stream()).toList();
        List<Assumed> assumed = new ArrayList<>();
        Map<ElementId, ElementId> chosen = new HashMap<>();
        Draft draft = start;
        PowerSources sources = new PowerSources(draft.facts());
        for (Equipment equipment : present) {
            // At most a feed and a PDU are missing.
            for (int added = 0; added < 2 && sources.independent(equipment, trouble.outage()::works).isEmpty(); added++) {
                Edit missing = missingSource(draft, sources, equipment);
                assumed.addAll(missing.assumed());
                draft = draft.next(missing.apply(draft.design()));
                sources = new PowerSources(draft.facts());
            }
            sources.independent(equipment, trouble.outage()::works).ifPresent(source -> chosen.put(equipment.id(), source.id()));
        }
        PowerCords cords = new PowerCords(draft.design(), draft.facts());
        for (Equipment equipment : present) {
            int count = equipment.supplies().size();
            boolean addsSupply = count == 1 && moved.stream().noneMatch(each -> each.id().equals(equipment.id()));
            Optional.ofNullable(chosen.get(equipment.id())).ifPresent(source -> cords.plug(equipment, addsSupply ? count : count - 1,
                    source));
        }
        assumed.addAll(cords.assumed());
        Design powered = cords.build();
        return Edit.of("", _ -> powered).assuming(assumed);
    }

    private Edit missingSource(Draft draft, PowerSources sources, Equipment equipment) {
        Optional<Pdu> peer = sources.pdu(equipment);
        if (peer.isPresent() && peer.get().feed().isEmpty()) {
            return NewPdu.beside(draft, peer.get(), Optional.empty()).edit();
        }
        Optional<PowerFeed> feed = sources.independentFeed(equipment, trouble.outage()::works);
        return peer.isPresent() && feed.isPresent() ? NewPdu.beside(draft, peer.get(), feed).edit()
                : NewFeed.unused(draft.design(), draft.facts(), siteOfFeed(draft, sources, equipment)).edit();
    }

    /// A second feed serves the same site as the first, so that its letter follows.
    private static Optional<ElementId> siteOfFeed(Draft draft, PowerSources sources, Equipment equipment) {
        Set<ElementId> origins = sources.origins(equipment);
        boolean hasNoSite = draft.all(PowerFeed.class).anyMatch(feed -> origins.contains(feed.id()) && feed.site().isEmpty());
        return hasNoSite ? Optional.empty() : sources.site(equipment);
    }
}
