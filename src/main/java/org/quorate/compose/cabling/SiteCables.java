package org.quorate.compose.cabling;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.quorate.compose.Offer;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.PlaceTree;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.PowerFeed;
import org.quorate.model.Primitive;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Moves the cables and power cords that lead to another site to the switches, PDUs and feeds of the device's own site. It adds the
/// switches, feeds and site links that this needs. Direct cables between hosts stay.
public final class SiteCables {

    private static final int NAMED = 6;

    private final Topology before;
    private final Topology now;
    private final CablingDraft draft;
    private final SitePower power;
    private final SiteSwitches switches;
    private final Set<ElementId> changed = new LinkedHashSet<>();
    private final Set<ElementId> left = new LinkedHashSet<>();
    private final Set<ElementId> taken = new LinkedHashSet<>();

    SiteCables(Topology before, CablingDraft draft) {
        this.before = before;
        this.draft = draft;
        now = draft.original();
        power = new SitePower(draft);
        switches = new SiteSwitches(draft, before, power);
    }

    /// Offers to reconnect the devices that have changed their site, and those that a moved switch or PDU has left behind.
    public static Optional<Offer> after(Topology before, Topology now) {
        if (now.elements().stream().noneMatch(each -> isInstalled(each) && hasMoved(each.id(), before, now))) {
            return Optional.empty();
        }
        SiteCables cables = new SiteCables(before, new CablingDraft(Design.of(now))).followMoves();
        Edit edit = Edit.of("Reconnect in " + cables.sites(cables.changed), design -> new SiteCables(before, new CablingDraft(design))
                .followMoves().result());
        return cables.changed.isEmpty() ? Optional.empty() : Optional.of(new Offer(cables.effect(), edit, List.copyOf(cables.changed)));
    }

    /// Whether a device is cabled to a switch in another site, and its own site has none.
    public static boolean isStranded(Element device, Topology topology) {
        DevicePlace place = DevicePlace.of(topology, device);
        return Ports.all(device).stream().flatMap(port -> topology.find(port.through(), Switch.class).stream())
                .anyMatch(end -> place.isApartFrom(PlaceTree.of(topology).site(end))) && place.switchesOfSite(topology).isEmpty();
    }

    /// Moves the cables of a stranded device on some networks. Its power cords stay.
    void equip(Element device, List<ElementId> networks) {
        if (isStranded(device, now)) {
            moveCables(device, DevicePlace.of(now, device), (port, _) -> networks.contains(port.network()));
        }
    }

    /// Gives the first switches of a site power like that of another site's switches, and a link to that site.
    void completeFirstSwitches() {
        draft.added(Switch.class).forEach(switches::complete);
    }

    private SiteCables followMoves() {
        // Switches come first, so that other devices use the new peer of a moved switch.
        for (Element device : now.elements().stream().sorted(Comparator.comparing(each -> !(each instanceof Switch))).toList()) {
            Element located = device instanceof Primitive fence
                    ? fence.wiring().flatMap(Primitive.Wiring::unit).flatMap(now::find).orElse(device) : device;
            DevicePlace place = DevicePlace.of(now, located);
            Predicate<ElementId> isTorn = end -> place.isApartFrom(PlaceTree.of(now).site(end)) && (hasMoved(located.id(), before, now)
                    || (before.find(end).filter(SiteCables::isInstalled).isPresent() && hasMoved(end, before, now)));
            moveCords(draft.get(device.id(), Element.class), place, isTorn);
            moveCables(draft.get(device.id(), Element.class), place, (_, end) -> isTorn.test(end));
            if (device instanceof Switch lower) {
                switches.moveUplinks(lower.id(), lower, place).forEach((old, own) -> record(device, old, Optional.of(own)));
                switches.linkToHome(lower).forEach(old -> record(device, old, Optional.empty()));
            }
        }
        return this;
    }

    private static boolean isInstalled(Element element) {
        return element instanceof Pdu || element instanceof Equipment;
    }

    private static boolean hasMoved(ElementId id, Topology before, Topology now) {
        Optional<ElementId> site = PlaceTree.of(now).site(id);
        return site.isPresent() && !site.equals(PlaceTree.of(before).site(id));
    }

    /// Cables to different switches remain on different switches.
    private void moveCables(Element device, DevicePlace place, BiPredicate<Port, ElementId> isMoved) {
        Map<ElementId, ElementId> replaced = new HashMap<>();
        Ports.all(device).forEach(port -> port.through().ifPresent(end -> replaced.put(end, end)));
        Element cabled = Ports.changeAll(device, port -> {
            Switch old = now.find(port.through(), Switch.class).or(() -> impliedSwitch(device, port, place)).orElse(null);
            if (old == null || !place.isApartFrom(PlaceTree.of(now).site(old)) || !isMoved.test(port, old.id())) {
                return port;
            }
            List<ElementId> others = replaced.keySet().stream().filter(own -> !old.id().equals(replaced.get(own))).toList();
            ElementId own = switches.replace(old, List.of(port.network()), place, others);
            replaced.put(own, old.id());
            return new Port(port.network(), record(device, old.id(), Optional.of(own)), port.address());
        });
        if (!cabled.equals(device)) {
            draft.put(cabled);
        }
    }

    /// Returns the only switch that a port without `through` could have had, if its site has none now.
    private Optional<Switch> impliedSwitch(Element device, Port port, DevicePlace place) {
        boolean isSharedByBmc = device instanceof Host host && host.portSharedWithBmc().isPresent() && !host.ports().contains(port);
        if (port.through().isPresent() || !isInstalled(device) || isSharedByBmc || !carriers(now, port, place).isEmpty()) {
            return Optional.empty();
        }
        List<Switch> former = carriers(before, port, DevicePlace.of(before, before.find(device.id()).orElse(device)));
        return former.size() == 1 ? now.find(former.getFirst().id(), Switch.class) : Optional.empty();
    }

    private static List<Switch> carriers(Topology topology, Port port, DevicePlace place) {
        return place.switchesOfSite(topology).stream().filter(each -> each.carries(port.network())).toList();
    }

    private void moveCords(Element device, DevicePlace place, Predicate<ElementId> isTorn) {
        UnaryOperator<Optional<ElementId>> moved =
                source -> source.flatMap(old -> isTorn.test(old) ? record(device, old, power.source(old, place)) : source);
        Element powered = switch (device) {
            case Pdu pdu -> pdu.withFeed(moved.apply(pdu.feed()));
            case Equipment equipment -> equipment.withSupplies(
                    equipment.supplies().stream().map(supply -> SitePower.plugged(supply, moved.apply(supply.source()))).toList());
            default -> device;
        };
        if (powered instanceof Host host) {
            powered = host.withController(host.controller().map(bmc -> bmc.withPower(moved.apply(bmc.power()))));
        }
        if (!powered.equals(device)) {
            draft.put(powered);
        }
    }

    private Optional<ElementId> record(Element device, ElementId old, Optional<ElementId> own) {
        changed.add(device.id());
        left.add(old);
        own.filter(id -> !draft.isNew(id)).ifPresent(taken::add);
        return own;
    }

    /// Fencing through the old PDUs follows the power cords.
    private Design result() {
        Design result = draft.result();
        for (Host host : now.all(Host.class).filter(each -> changed.contains(each.id())).toList()) {
            result = Replugging.rewired(result, host, draft.get(host.id(), Host.class).supplies());
        }
        return result;
    }

    /// Returns a sentence for the Cable… dialog, if cables have moved.
    Optional<String> note() {
        return changed.isEmpty() ? Optional.empty()
                : Optional.of("Moves the cables of %s from %s to %s.".formatted(names(changed), sites(left), sites(changed)));
    }

    private String effect() {
        String verb = Count.form(changed.size(), "is", "are");
        String state = Collections.disjoint(siteIds(changed), siteIds(left))
                ? "%s in %s %s still connected to %s of %s".formatted(names(changed), sites(changed), verb, names(left), sites(left))
                : "%s %s still connected to another site".formatted(names(changed), verb);
        List<String> purchases = new ArrayList<>();
        addPurchase(purchases, Switch.class, "switch", "switches");
        addPurchase(purchases, PowerFeed.class, "power feed", "power feeds");
        addPurchase(purchases, SiteLink.class, "site link", "site links");
        return state + (taken.isEmpty() ? "" : ". Suggested connections: " + names(taken))
                + (purchases.isEmpty() ? "" : ". Reconnecting adds " + Names.listed(purchases));
    }

    private void addPurchase(List<String> purchases, Class<? extends Element> type, String one, String several) {
        if (!draft.added(type).isEmpty()) {
            purchases.add(Count.of(draft.added(type).size(), one, several));
        }
    }

    private List<ElementId> siteIds(Collection<ElementId> ids) {
        return ids.stream().flatMap(id -> PlaceTree.of(now).site(id).stream()).distinct().toList();
    }

    private String sites(Collection<ElementId> ids) {
        return names(siteIds(ids));
    }

    private String names(Collection<ElementId> ids) {
        return Names.listed(ids.stream().map(id -> draft.get(id, Element.class).name()).toList(), NAMED);
    }
}
