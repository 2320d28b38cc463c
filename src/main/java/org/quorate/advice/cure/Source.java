package org.quorate.advice.cure;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;
import org.quorate.model.PowerSupply;
import org.quorate.model.edit.Edit;

/// Where power is left.
///
/// @param name  of the PDU or feed
/// @param added the feed, if it is not in the design yet
record Source(ElementId id, String name, Optional<PowerFeed> added) {

    /// A PDU of the rack, else a feed of the site, that is well: better one that the present supplies do not hang on. A new feed where none
    /// is drawn.
    ///
    /// @param rack empty: feeds only
    static Source in(Optional<ElementId> rack, Equipment consumer, List<PowerSupply> present, Trouble trouble) {
        Installation installation = new Installation(trouble);
        Optional<ElementId> site = installation.site(consumer.place());
        Set<ElementId> used = present.stream().flatMap(supply -> supply.source().stream()).map(source -> root(source, trouble)).collect(Collectors.toSet());
        Stream<ElementId> pdus = trouble.topology().all(Pdu.class).filter(pdu -> rack.isPresent() && pdu.rack().equals(rack)).map(Pdu::id);
        return Stream.concat(pdus, installation.feeds(site).stream()).filter(trouble.outage()::works)
                .min(Comparator.comparing(source -> used.contains(root(source, trouble))))
                .map(source -> new Source(source, trouble.topology().find(source).orElseThrow().name(), Optional.empty()))
                .orElseGet(() -> of(installation.newFeeds(site, 1).getFirst()));
    }

    private static Source of(PowerFeed added) {
        return new Source(added.id(), "a separate power feed", Optional.of(added));
    }

    private static ElementId root(ElementId source, Trouble trouble) {
        return trouble.topology().find(source, Pdu.class).flatMap(Pdu::feed).orElse(source);
    }

    /// The design with those that are not in it yet.
    static Design drawn(Design design, List<Source> sources) {
        List<PowerFeed> feeds = sources.stream().flatMap(source -> source.added().stream()).distinct().toList();
        return Edit.put("", feeds).apply(design);
    }
}
