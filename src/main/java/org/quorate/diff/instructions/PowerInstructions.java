package org.quorate.diff.instructions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.diff.instructions.Delta.Changed;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.text.Groups;

/// Describes new feeds and PDUs, further power supplies and moved power cords.
record PowerInstructions(Delta delta) {

    List<Instruction> all() {
        List<Instruction> sentences = new ArrayList<>();
        List<Pdu> pdus = delta.added(Pdu.class);
        List<PowerFeed> feeds = delta.added(PowerFeed.class);
        for (PowerFeed feed : feeds) {
            List<Pdu> own = pdus.stream().filter(pdu -> pdu.feed().equals(Optional.of(feed.id()))).toList();
            String site = delta.after().all(Site.class).count() > 1 ? delta.in(feed.site()) : "";
            sentences.add(Instruction.adding("Add " + title(feed) + site + (own.isEmpty() ? "" : " with " + counted(own)),
                    Stream.<Element>concat(Stream.of(feed), own.stream()).toList()));
        }
        List<Pdu> onOldFeeds = pdus.stream().filter(pdu -> pdu.feed().filter(delta::isNew).isEmpty()).toList();
        for (List<Pdu> alike : Groups.of(onOldFeeds, Pdu::feed)) {
            Optional<PowerFeed> feed = delta.after().find(alike.getFirst().feed(), PowerFeed.class);
            sentences.add(Instruction.adding("Add " + counted(alike) + feed.map(each -> " on " + title(each)).orElse(""), alike));
        }
        delta.cover(pdus);
        delta.cover(feeds);
        sentences.addAll(ofCords());
        return sentences;
    }

    private static String title(PowerFeed feed) {
        return feed.letter().map("feed "::concat).orElse("the feed " + feed.name());
    }

    /// Returns `a PDU (pdu-2)`, or `a PDU in each of rack1 to rack3`.
    private String counted(List<Pdu> pdus) {
        List<ElementId> racks = pdus.stream().flatMap(pdu -> pdu.rack().stream()).distinct().toList();
        if (pdus.size() == 1) {
            boolean hasSeveralRacks = delta.after().all(Rack.class).count() > 1;
            return "a PDU (%s)%s".formatted(pdus.getFirst().name(), hasSeveralRacks ? delta.in(pdus.getFirst().rack()) : "");
        }
        return racks.size() == pdus.size() ? "a PDU in each of " + delta.namesOf(racks)
                : "%d PDUs (%s)".formatted(pdus.size(), Delta.names(pdus));
    }

    /// A power cord that is plugged into another source.
    ///
    /// @param action the start of its sentence
    private record Cord(String action, Equipment owner, ElementId source) {}

    private List<Instruction> ofCords() {
        List<Cord> cords = new ArrayList<>();
        for (Changed<Equipment> change : delta.changed(Equipment.class)) {
            if (!delta.isMoved(change)) {
                cords.addAll(cords(change.old(), change.now()));
            }
        }
        List<Instruction> sentences = new ArrayList<>();
        for (List<Cord> alike : Groups.of(cords, cord -> List.of(cord.action(), feedOrSource(cord.source())))) {
            List<Equipment> owners = alike.stream().map(Cord::owner).distinct().toList();
            String text = "%s %s to %s".formatted(alike.getFirst().action(), delta.ofOwners(owners), target(alike));
            sentences.add(Instruction.changing(text, owners));
            delta.cover(owners);
        }
        return sentences;
    }

    private static List<Cord> cords(Equipment old, Equipment now) {
        int moved = Delta.without(sources(old), sources(now)).size();
        List<Cord> cords = new ArrayList<>();
        for (ElementId source : Delta.without(sources(now), sources(old))) {
            String action;
            if (cords.size() < moved) {
                action = now.supplies().size() == 1 ? "Move the power cord" : "Move one power cord";
            } else if (old.supplies().isEmpty() || old.supplies().size() == now.supplies().size()) {
                action = "Connect a power supply";
            } else {
                action = old.supplies().size() == 1 ? "Connect a second power supply" : "Connect a further power supply";
            }
            cords.add(new Cord(action, now, source));
        }
        return cords;
    }

    static List<ElementId> sources(Equipment equipment) {
        return equipment.supplies().stream().flatMap(supply -> supply.source().stream()).toList();
    }

    private ElementId feedOrSource(ElementId source) {
        return delta.after().find(source, Pdu.class).flatMap(Pdu::feed).orElse(source);
    }

    private String target(List<Cord> cords) {
        Cord first = cords.getFirst();
        if (cords.stream().anyMatch(cord -> !cord.source().equals(first.source()))) {
            return title(delta.after().find(feedOrSource(first.source()), PowerFeed.class).orElseThrow());
        }
        List<String> outlets = first.owner().supplies().stream().filter(supply -> supply.source().equals(Optional.of(first.source())))
                .flatMap(supply -> supply.outlet().stream()).toList();
        boolean namesOutlet = cords.size() == 1 && outlets.size() == 1;
        return (namesOutlet ? "outlet %s of ".formatted(outlets.getFirst()) : "") + name(first.source());
    }

    /// Names a power source. A new feed is called as in the sentence that adds it.
    String name(ElementId source) {
        return delta.after().find(source, PowerFeed.class).filter(_ -> delta.isNew(source)).map(PowerInstructions::title)
                .orElse(delta.name(source));
    }
}
