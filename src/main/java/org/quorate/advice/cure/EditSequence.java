package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.compose.cabling.Installation;
import org.quorate.compose.cabling.ServingDevice;
import org.quorate.compose.cabling.Uplinks;
import org.quorate.compose.drop.Linking;
import org.quorate.compose.drop.NewMachine;
import org.quorate.compose.drop.PaletteDrop;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.PhysicalElement;
import org.quorate.model.PlaceTree;
import org.quorate.model.Ports;
import org.quorate.model.PowerSupply;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.fencing.PowerCords;
import org.quorate.simulate.fencing.PowerSources;

/// Records edits as a user makes them in the window, each on the result of the last one.
final class EditSequence {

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

    /// Moves equipment to another place, and reconnects it there.
    void move(Equipment equipment, ElementId place) {
        install(design -> Installation.move(design, design.topology().find(equipment.id(), Equipment.class).orElse(equipment), place));
    }

    /// Adds a host without a role beside another one, and returns it.
    Host addHost(String wantedName, Host peer) {
        Offer offer = NewMachine.beside(draft, peer, wantedName);
        Host host = offer.edit().apply(draft.design()).topology().find(offer.shows().getFirst(), Host.class).orElseThrow();
        addSpare(host, peer);
        return topology().find(host.id(), Host.class).orElseThrow();
    }

    /// Installs a device that takes over from a peer. If the peer has only one feed, the device also uses another one.
    void addSpare(Equipment device, Equipment peer) {
        List<PowerSupply> cords = new ArrayList<>(peer.supplies());
        PowerSources sources = new PowerSources(draft.facts());
        if (sources.origins(peer).size() == 1) {
            sources.independent(peer, _ -> true)
                    .ifPresent(other -> cords.set(cords.size() - 1, new PowerSupply(Optional.of(other.id()), Optional.empty())));
        }
        install(design -> {
            Design added = Installation.add(design, device, peer.withSupplies(cords));
            return cords.isEmpty() && !(device instanceof Switch) ? ServingDevice.power(added, device.id()) : added;
        });
        assumeAddresses(device.id());
        if (!(device instanceof SharedStorage) && peer.supplies().stream().anyMatch(supply -> supply.outlet().isPresent())) {
            PowerCords numbered = new PowerCords(draft.design(), draft.facts()).numberOutlets(equipment(device.id()));
            apply(Edit.put("", numbered.build().topology().find(device.id()).orElseThrow()).assuming(numbered.assumed()));
        }
    }

    /// Installs a device that the hosts reach on some networks.
    void addServing(Equipment device, List<ElementId> networks) {
        install(design -> ServingDevice.add(design, device, networks));
        assumeAddresses(device.id());
    }

    /// Powers the new equipment that has no power yet.
    void powerAdded() {
        for (PhysicalElement added : added()) {
            if (added instanceof Equipment device && device.supplies().isEmpty()) {
                apply(Edit.of("", design -> ServingDevice.power(design, device.id())));
            }
        }
    }

    private void install(UnaryOperator<Design> installation) {
        apply(Edit.of("", design -> Uplinks.acrossSites(design.topology(), installation.apply(design))));
    }

    void assumeAddresses(ElementId id) {
        Equipment device = equipment(id);
        List<Assumed> addresses = Ports.of(device).stream().flatMap(port -> port.fixedAddress().stream())
                .map(address -> new Assumed("address of " + device.name(), address, List.of(device.name()))).toList();
        recorded = recorded.then(Edit.of("", design -> design).assuming(addresses));
    }

    private Equipment equipment(ElementId id) {
        return topology().find(id, Equipment.class).orElseThrow();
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
