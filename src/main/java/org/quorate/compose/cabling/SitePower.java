package org.quorate.compose.cabling;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Pdu;
import org.quorate.model.PlaceTree;
import org.quorate.model.PowerFeed;
import org.quorate.model.PowerSupply;
import org.quorate.model.Topology;

/// Finds the PDU or feed of a site that replaces one in another site. It adds the feeds that the site lacks.
final class SitePower {

    private final CablingDraft draft;
    private final Topology topology;
    /// The new feeds, by their site and the feed that they replace.
    private final Map<List<ElementId>, ElementId> added = new HashMap<>();

    SitePower(CablingDraft draft) {
        this.draft = draft;
        topology = draft.original();
    }

    /// Returns power cords like those of a device in another site.
    List<PowerSupply> like(Equipment model, DevicePlace place) {
        return model.supplies().stream().map(each -> new PowerSupply(each.source().flatMap(old -> source(old, place)), Optional.empty()))
                .toList();
    }

    /// The outlet at another source is unknown.
    static PowerSupply plugged(PowerSupply supply, Optional<ElementId> source) {
        return source.equals(supply.source()) ? supply : new PowerSupply(source, Optional.empty());
    }

    /// Returns a PDU of the rack for a PDU of another rack, or else a feed. Empty: the feed is unknown.
    Optional<ElementId> source(ElementId id, DevicePlace place) {
        Pdu old = topology.find(id, Pdu.class).orElse(null);
        if (old == null) {
            return Optional.of(feed(id, place));
        }
        int position = pdus(old.rack()).indexOf(old);
        List<Pdu> own = pdus(place.rack());
        Comparator<Pdu> alike = Comparator.<Pdu, Boolean>comparing(each -> !letter(each).equals(letter(old)))
                .thenComparing(each -> own.indexOf(each) != position);
        return own.stream().min(alike).map(Pdu::id).or(() -> old.feed().map(feed -> feed(feed, place)));
    }

    private List<Pdu> pdus(Optional<ElementId> rack) {
        return topology.all(Pdu.class).filter(pdu -> rack.isPresent() && pdu.rack().equals(rack)).toList();
    }

    private Optional<String> letter(Pdu pdu) {
        return topology.find(pdu.feed(), PowerFeed.class).flatMap(PowerFeed::letter);
    }

    /// Returns the feed with the same letter, else the one at the same position, else a new one.
    private ElementId feed(ElementId id, DevicePlace place) {
        PowerFeed old = topology.find(id, PowerFeed.class).orElse(null);
        if (old == null || !place.isApartFrom(PlaceTree.of(topology).site(old))) {
            return id;
        }
        ElementId site = place.site().orElseThrow();
        List<PowerFeed> own = feeds(place.site());
        return own.stream().filter(feed -> feed.letter().isPresent() && feed.letter().equals(old.letter())).findFirst()
                .or(() -> own.stream().skip(feeds(old.site()).indexOf(old)).findFirst()).map(PowerFeed::id)
                .orElseGet(() -> added.computeIfAbsent(List.of(site, id), _ -> copy(old, site)));
    }

    private List<PowerFeed> feeds(Optional<ElementId> site) {
        return topology.all(PowerFeed.class).filter(feed -> feed.site().equals(site)).toList();
    }

    private ElementId copy(PowerFeed old, ElementId site) {
        String letter = old.letter().map(each -> each.toLowerCase(Locale.ROOT) + "-").orElse("");
        String name = draft.fresh().wanted("feed-" + letter + draft.get(site, Element.class).name());
        ElementId id = draft.fresh().id(PowerFeed.class, name);
        draft.put(new PowerFeed(id, name, Optional.of(site), old.letter(), Optional.empty(), false));
        return id;
    }
}
