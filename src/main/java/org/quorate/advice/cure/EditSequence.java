package org.quorate.advice.cure;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.compose.consequences.Consequences;
import org.quorate.compose.drop.Linking;
import org.quorate.compose.drop.NewFeed;
import org.quorate.compose.drop.PaletteDrop;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Pdu;
import org.quorate.model.PhysicalElement;
import org.quorate.model.PlaceTree;
import org.quorate.model.PowerFeed;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;

/// Records edits as a user makes them in the window, each on the result of the last one.
final class EditSequence {

    private static final int MOST_SUPPLIES = 2;

    private final Design start;
    private Draft draft;
    private Edit recorded = Edit.of("", design -> design);

    EditSequence(Trouble trouble) {
        start = trouble.design();
        draft = new Draft(start, trouble.facts());
    }

    Draft draft() {
        return draft;
    }

    Topology topology() {
        return draft.topology();
    }

    void apply(Edit edit) {
        recorded = recorded.then(edit);
        draft = draft.next(edit.apply(draft.design()));
    }

    /// Returns the object that the offer adds or changes.
    ElementId accept(Offer offer) {
        apply(offer.edit());
        return offer.shows().getFirst();
    }

    /// Drops an item from the palette, and returns the new object.
    ElementId drop(PaletteItem item, Optional<ElementId> onto) {
        return accept(PaletteDrop.of(draft, item, onto).choices().getFirst());
    }

    /// Draws a power cord, an uplink or a site link.
    void link(ElementId from, ElementId to) {
        accept(Linking.of(draft.design(), draft.facts(), from, to).choices().getFirst());
    }

    /// Accepts the first choice with the wanted result, if there is one.
    Optional<ElementId> choose(Verdict verdict, Predicate<Topology> isWanted) {
        return verdict.choices().stream().filter(offer -> isWanted.test(offer.edit().apply(draft.design()).topology())).findFirst()
                .map(this::accept);
    }

    /// An object without a known site can be in any.
    boolean isInSite(Optional<ElementId> object, Optional<ElementId> place) {
        PlaceTree places = PlaceTree.of(topology());
        Optional<ElementId> site = object.flatMap(places::site);
        return site.isEmpty() || place.isEmpty() || site.equals(place.flatMap(places::site));
    }

    /// Plugs new hardware into the PDUs of its rack, or else the feeds of its site, if the design shows power.
    void power(ElementId equipment, Optional<ElementId> place) {
        Topology topology = topology();
        if (topology.all(Equipment.class).allMatch(each -> each.supplies().isEmpty())) {
            return;
        }
        List<ElementId> sources = topology.all(Pdu.class).filter(pdu -> pdu.rack().equals(place)).map(Pdu::id).toList();
        if (sources.isEmpty()) {
            sources = topology.all(PowerFeed.class).map(PowerFeed::id).filter(feed -> isInSite(Optional.of(feed), place)).toList();
        }
        if (sources.isEmpty()) {
            Optional<ElementId> site = place.flatMap(PlaceTree.of(topology)::site);
            sources = List.of(accept(NewFeed.unused(draft().design(), draft().facts(), site)));
        }
        sources.stream().limit(MOST_SUPPLIES).forEach(source -> link(equipment, source));
    }

    /// Returns the hardware that the edits have added.
    List<PhysicalElement> added() {
        return topology().all(PhysicalElement.class).filter(each -> start.topology().find(each.id()).isEmpty()).toList();
    }

    /// Returns all edits as one, with their consequences.
    Edit edit(String label) {
        Edit all = recorded;
        return Edit.of(label, design -> Consequences.added(all, design, _ -> false, UnaryOperator.identity()).apply(design))
                .assuming(all.assumed().stream().distinct().toList());
    }
}
