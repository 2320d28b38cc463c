package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.compose.cabling.Replugging;
import org.quorate.compose.drop.Linking;
import org.quorate.compose.drop.NewFeed;
import org.quorate.compose.drop.NewMachine;
import org.quorate.compose.drop.PaletteDrop;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.compose.drop.Relocation;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.PhysicalElement;
import org.quorate.model.PlaceTree;
import org.quorate.model.PowerFeed;
import org.quorate.model.PowerSupply;
import org.quorate.model.Rack;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.fencing.PowerCords;
import org.quorate.simulate.fencing.PowerSources;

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
        Optional<ElementId> other = place.flatMap(places::site);
        return site.isEmpty() || other.isEmpty() || site.equals(other);
    }

    /// Drags equipment to another place, and accepts the offer to reconnect it there.
    void move(Equipment equipment, ElementId place) {
        Optional<ElementId> target = Optional.of(place);
        if (pdus(target).isEmpty()) {
            replacePdus(equipment, place);
        }
        Topology before = topology();
        accept(Relocation.of(draft.design(), draft.facts(), List.of(equipment.id()), target).choices().getFirst());
        Replugging.after(before, topology()).ifPresent(this::accept);
    }

    /// A rack gets as many PDUs as the equipment leaves behind. A site has no PDUs, so the cords go to feeds.
    private void replacePdus(Equipment equipment, ElementId place) {
        List<PowerSupply> direct = new ArrayList<>();
        Set<Pdu> left = new HashSet<>();
        for (PowerSupply supply : equipment.supplies()) {
            Optional<Pdu> pdu = topology().find(supply.source(), Pdu.class);
            pdu.ifPresent(left::add);
            direct.add(pdu.flatMap(Pdu::feed).map(feed -> new PowerSupply(Optional.of(feed), Optional.empty())).orElse(supply));
        }
        if (topology().find(place, Rack.class).isPresent()) {
            left.forEach(_ -> drop(PaletteItem.PDU, Optional.of(place)));
        } else if (!left.isEmpty()) {
            apply(Edit.put("", equipment.withSupplies(direct)));
        }
    }

    /// Adds a host without a role beside another one, and returns it.
    Host addHost(String wantedName, Host peer) {
        ElementId id = accept(NewMachine.beside(draft, peer, wantedName));
        powerLike(id, peer);
        return topology().find(id, Host.class).orElseThrow();
    }

    /// Plugs new hardware into the sources of its place, if the design shows power. Hardware without power would seem to survive every
    /// power failure.
    void power(ElementId equipment, Optional<ElementId> place) {
        if (topology().all(Equipment.class).anyMatch(each -> !each.supplies().isEmpty())) {
            sources(place, 1).stream().limit(MOST_SUPPLIES).forEach(source -> link(equipment, source));
        }
    }

    /// Gives new hardware as many power cords as a peer has, unless it has some. The feeds that the peer does not use come first.
    void powerLike(ElementId id, Equipment peer) {
        Equipment equipment = equipment(id);
        List<ElementId> ofPeer = peer.supplies().stream().flatMap(supply -> supply.source().stream()).toList();
        if (equipment.supplies().isEmpty() && !ofPeer.isEmpty()) {
            boolean sharesSources = equipment.place().equals(peer.place()) && presentSources(peer.place()).isEmpty();
            List<ElementId> sources =
                    new ArrayList<>(sharesSources ? ofPeer : sources(equipment.place(), Set.copyOf(ofPeer).size()));
            PowerSources power = new PowerSources(draft.facts());
            sources.sort(Comparator.comparing(source -> power.origins(peer).contains(power.origin(source))));
            for (int cord = 0; cord < ofPeer.size(); cord++) {
                link(id, sources.get(cord % sources.size()));
            }
        }
        if (peer.supplies().stream().anyMatch(supply -> supply.outlet().isPresent())) {
            PowerCords cords = new PowerCords(draft.design(), draft.facts()).numberOutlets(equipment(id));
            apply(Edit.put("", cords.build().topology().find(id).orElseThrow()).assuming(cords.assumed()));
        }
    }

    private Equipment equipment(ElementId id) {
        return topology().find(id, Equipment.class).orElseThrow();
    }

    /// Returns the power sources of a place, and adds some feeds if it has none.
    private List<ElementId> sources(Optional<ElementId> place, int newFeeds) {
        if (presentSources(place).isEmpty()) {
            Optional<ElementId> site = place.flatMap(PlaceTree.of(topology())::site);
            for (int i = 0; i < newFeeds; i++) {
                accept(NewFeed.unused(draft.design(), draft.facts(), site));
            }
        }
        return presentSources(place);
    }

    /// Returns the PDUs of a rack, or else the feeds of the site.
    private List<ElementId> presentSources(Optional<ElementId> place) {
        List<ElementId> pdus = pdus(place);
        return !pdus.isEmpty() ? pdus
                : topology().all(PowerFeed.class).map(PowerFeed::id).filter(feed -> isInSite(Optional.of(feed), place)).toList();
    }

    private List<ElementId> pdus(Optional<ElementId> place) {
        return topology().all(Pdu.class).filter(pdu -> pdu.rack().equals(place)).map(Pdu::id).toList();
    }

    /// Returns the hardware that the edits have added.
    List<PhysicalElement> added() {
        return topology().all(PhysicalElement.class).filter(each -> start.topology().find(each.id()).isEmpty()).toList();
    }

    /// Returns all edits as one.
    Edit edit(String label) {
        return Edit.of(label, recorded.change()).assuming(recorded.assumed().stream().distinct().toList());
    }
}
