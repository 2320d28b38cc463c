package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.Comparator;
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
import org.quorate.model.PhysicalElement;
import org.quorate.model.PowerFeed;
import org.quorate.model.Topology;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.fencing.PowerCords;
import org.quorate.simulate.fencing.PowerSources;

/// Connects objects to power that is independent of their present feed, and moves or adds the PDUs and feeds that this needs.
///
/// @param doubled the objects that get a second power supply, unless they have several
/// @param moved   the objects whose only cord is moved
record Repowering(Trouble trouble, List<Equipment> doubled, List<Equipment> moved) {

    Candidate candidate(String label, Candidate.Effort effort) {
        Edit edit = trouble.edit(label, this::in);
        return new Candidate(edit, all().findFirst().map(Equipment::id), effort).needing(outages(edit.apply(trouble.design()).topology()));
    }

    /// Names the objects that have no other source than a PDU that is moved.
    private List<String> outages(Topology after) {
        List<String> notes = new ArrayList<>();
        for (Equipment user : trouble.topology().all(Equipment.class).filter(each -> !hasSeveralSources(each)).toList()) {
            user.supplies().stream().flatMap(cord -> trouble.topology().find(cord.source(), Pdu.class).stream())
                    .filter(pdu -> !after.find(pdu.id(), Pdu.class).flatMap(Pdu::feed).equals(pdu.feed())).findFirst()
                    .ifPresent(pdu -> notes.add("Shut down %s before you change the feed of %s, which is its only power source."
                            .formatted(user.name(), pdu.name())));
        }
        return notes;
    }

    private Stream<Equipment> all() {
        return Stream.concat(doubled.stream(), moved.stream());
    }

    private Edit in(Draft start) {
        List<Equipment> present = all().flatMap(each -> start.find(each.id(), Equipment.class).stream()).toList();
        List<Assumed> assumed = new ArrayList<>();
        Map<ElementId, ElementId> chosen = new HashMap<>();
        Draft draft = start;
        PowerSources original = new PowerSources(draft.facts());
        PowerSources sources = original;
        // Objects with two sources come first, because the others can use a PDU that is moved for them.
        for (Equipment equipment : present.stream().sorted(Comparator.comparing(each -> !hasSeveralSources(each))).toList()) {
            // At most a feed and a PDU are missing.
            for (int added = 0; added < 2 && !hasGainedFeed(equipment, original, sources)
                    && otherSource(equipment, original, sources).isEmpty(); added++) {
                Edit missing = missingSource(draft, sources, equipment);
                assumed.addAll(missing.assumed());
                draft = draft.next(missing.apply(draft.design()));
                sources = new PowerSources(draft.facts());
            }
            if (!hasGainedFeed(equipment, original, sources)) {
                otherSource(equipment, original, sources).ifPresent(source -> chosen.put(equipment.id(), source.id()));
            }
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

    /// A PDU that has been moved to another feed has power again.
    private Optional<PhysicalElement> otherSource(Equipment equipment, PowerSources before, PowerSources after) {
        return after.independent(equipment, id -> trouble.outage().works(id) || !after.origin(id).equals(before.origin(id)));
    }

    private static boolean hasSeveralSources(Equipment equipment) {
        return equipment.supplies().stream().flatMap(cord -> cord.source().stream()).distinct().count() > 1;
    }

    private static boolean hasGainedFeed(Equipment equipment, PowerSources before, PowerSources after) {
        return after.origins(equipment).size() > before.origins(equipment).size();
    }

    /// Returns one of the PDUs of an object as it is on another feed, unless that leaves an object with all its cords there.
    /// The first cord belongs to the first feed.
    static Optional<Pdu> movedPdu(Equipment equipment, PowerFeed feed, PowerSources sources, Topology topology) {
        List<Pdu> pdus = equipment.supplies().stream().flatMap(cord -> topology.find(cord.source(), Pdu.class).stream()).distinct()
                .toList();
        boolean isFirstFeed = topology.all(PowerFeed.class).takeWhile(each -> !each.id().equals(feed.id()))
                .noneMatch(each -> sources.origins(equipment).contains(each.id()));
        return (isFirstFeed ? pdus : pdus.reversed()).stream().filter(pdu -> hasSeveralSources(equipment) && pdu.feed().isPresent())
                .filter(pdu -> topology.all(Equipment.class).noneMatch(user -> losesLastOtherFeed(user, pdu, feed, sources))).findFirst()
                .map(pdu -> pdu.withFeed(Optional.of(feed.id())));
    }

    private static boolean losesLastOtherFeed(Equipment user, Pdu pdu, PowerFeed feed, PowerSources sources) {
        return sources.origins(user).size() > 1 && user.supplies().stream().flatMap(cord -> cord.source().stream())
                .allMatch(source -> source.equals(pdu.id()) || sources.origin(source).equals(feed.id()));
    }

    private Edit missingSource(Draft draft, PowerSources sources, Equipment equipment) {
        Optional<Pdu> peer = sources.pdu(equipment);
        if (peer.isPresent() && peer.get().feed().isEmpty()) {
            return NewPdu.beside(draft, peer.get(), Optional.empty()).edit();
        }
        Optional<PowerFeed> feed = sources.independentFeed(equipment, trouble.outage()::works);
        Optional<Pdu> reused = feed.flatMap(other -> movedPdu(equipment, other, sources, draft.topology()));
        if (reused.isPresent()) {
            return Edit.put("", reused.get());
        }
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
