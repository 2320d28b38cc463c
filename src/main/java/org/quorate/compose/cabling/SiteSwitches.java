package org.quorate.compose.cabling;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.PlaceTree;
import org.quorate.model.Rack;
import org.quorate.model.SiteCable;
import org.quorate.model.SiteCables;
import org.quorate.model.Switch;
import org.quorate.model.SwitchPairs;
import org.quorate.model.Topology;

/// Finds the switch of a site that replaces one in another site. If none fits, it adds a copy with the same networks, power and uplinks.
final class SiteSwitches {

    private final CablingDraft draft;
    private final Topology before;
    private final SitePower power;
    private final List<SiteCable> siteCables;
    /// The copies, by their site and their original.
    private final Map<List<ElementId>, ElementId> copies = new HashMap<>();

    /// @param before the topology before anything changed its site
    SiteSwitches(CablingDraft draft, Topology before, SitePower power) {
        this.draft = draft;
        this.before = before;
        this.power = power;
        siteCables = SiteCables.of(draft.original()).all().stream().filter(cable -> !home(cable.first()).equals(home(cable.second())))
                .toList();
    }

    /// Returns the switch for a cable, and gives its networks a path to the site of the old switch.
    ///
    /// @param taken the switches of the device's other cables, which stay separate from this one
    ElementId replace(Switch old, List<ElementId> networks, DevicePlace place, Collection<ElementId> taken) {
        ElementId site = place.site().orElseThrow();
        ElementId own = Optional.ofNullable(copies.get(List.of(site, old.id()))).or(() -> existing(old, networks, place, taken))
                .orElseGet(() -> copy(old, place));
        for (ElementId network : networks) {
            if (!draft.get(own, Switch.class).carries(network)) {
                draft.carry(own, network);
            }
            SiteLinks.join(draft, site(old).orElseThrow(), site, network, siteCables);
        }
        return own;
    }

    /// Prefers the top-of-rack switches of the place, then switches of the same level, with the same networks, and at the same position.
    /// A switch that has worked beside the old one cannot replace it.
    private Optional<ElementId> existing(Switch old, List<ElementId> networks, DevicePlace place, Collection<ElementId> taken) {
        Switch former = former(old);
        Predicate<Switch> carries = each -> networks.stream().anyMatch(each::carries);
        List<Switch> peers = before.all(Switch.class).filter(each -> home(each).equals(home(old)) && isCore(each) == isCore(old))
                .filter(carries).filter(each -> isCore(old) || each.place().equals(former.place())).toList();
        List<Switch> own = place.switchesOfSite(draft.original()).stream().filter(carries).filter(each -> !home(each).equals(home(old)))
                .toList();
        List<Switch> inRack = own.stream().filter(each -> !isCore(each) && place.rack().isPresent() && each.place().equals(place.rack()))
                .toList();
        List<Switch> alike = inRack.isEmpty() ? own.stream().filter(each -> isCore(each) == isCore(old)).toList() : inRack;
        Comparator<Switch> best = Comparator.<Switch, Boolean>comparing(each -> !alike.contains(each))
                .thenComparing(each -> !each.networks().containsAll(old.networks()))
                .thenComparing(each -> alike.indexOf(each) != peers.indexOf(former));
        return own.stream().filter(each -> !taken.contains(each.id())).min(best).map(Switch::id);
    }

    private ElementId copy(Switch old, DevicePlace near) {
        DevicePlace place = new DevicePlace(near.site(), rack(old, near));
        Element container = draft.get(place.rack().or(place::site).orElseThrow(), Element.class);
        String name = name(old, container);
        Switch copy = new Switch(draft.fresh().id(Switch.class, name), name, Optional.of(container.id()), old.networks(),
                power.like(old, place), uplinksAtHome(old));
        copies.put(List.of(near.site().orElseThrow(), old.id()), copy.id());
        draft.put(copy);
        moveUplinks(copy.id(), old, place);
        return copy.id();
    }

    /// A core switch goes to the rack with hosts that has the fewest switches for its networks, so that a pair does not fail together.
    private Optional<ElementId> rack(Switch old, DevicePlace near) {
        if (before.find(former(old).place(), Rack.class).isEmpty()) {
            return Optional.empty();
        }
        Stream<ElementId> others = draft.original().all(Host.class).map(host -> DevicePlace.of(draft.original(), host))
                .filter(place -> isCore(old) && place.site().equals(near.site())).flatMap(place -> place.rack().stream()).distinct();
        return Stream.concat(near.rack().stream(), others).min(Comparator.comparingLong(rack -> draft.all(Switch.class).stream()
                .filter(each -> each.place().equals(Optional.of(rack)) && !Collections.disjoint(each.networks(), old.networks())).count()));
    }

    /// Returns `sw-r2-1` for `sw-r1-1`, `sw-3` for `sw-2`, or `sw-a-west` for `sw-a`.
    private String name(Switch old, Element container) {
        String oldPlace = "-" + before.find(former(old).place().orElseThrow()).map(Element::name).orElse("");
        String renamed = (old.name() + "-").replace(oldPlace + "-", "-" + container.name() + "-").replaceFirst("-$", "");
        if (!renamed.equals(old.name())) {
            return draft.fresh().wanted(renamed);
        }
        return old.name().matches(".*\\d") ? draft.fresh().next(old.name()) : draft.fresh().wanted(old.name() + "-" + container.name());
    }

    /// Moves the uplinks of a switch that have come to end in another site. One of a pair is paired again.
    ///
    /// @param original the switch itself, or the one that it is a copy of
    /// @return the new upper switches, by the old ones
    Map<ElementId, ElementId> moveUplinks(ElementId id, Switch original, DevicePlace place) {
        Map<ElementId, ElementId> moved = new LinkedHashMap<>();
        List<ElementId> uplinks = new ArrayList<>(draft.get(id, Switch.class).uplinks());
        for (ElementId uplink : uplinksAtHome(original)) {
            Switch old = draft.get(uplink, Switch.class);
            if (!uplinks.contains(uplink) || !place.isApartFrom(site(old))) {
                continue;
            }
            boolean isPair = SwitchPairs.peer(before, former(original)).isPresent();
            List<ElementId> taken = draft.all(Switch.class).stream()
                    .filter(each -> uplinks.contains(each.id()) || (isPair && !each.uplinks().isEmpty())).map(Switch::id).toList();
            Switch upper = draft.get(replace(old, shared(old, original), place.wholeSite(), taken), Switch.class);
            uplinks.set(uplinks.indexOf(uplink), upper.id());
            moved.put(uplink, upper.id());
            draft.put(Uplinks.withUplinks(draft.get(id, Switch.class), uplinks.stream()));
            if (isPair && upper.uplinks().isEmpty()) {
                draft.put(Uplinks.with(upper, id));
            }
        }
        return moved;
    }

    /// Links the site of a moved switch to the site that it has left, if their switches share a network.
    ///
    /// @return the switches that had no path to it
    List<ElementId> linkToHome(Switch moved) {
        DevicePlace home = new DevicePlace(home(moved), Optional.empty());
        List<Switch> stayed = home.isApartFrom(site(moved)) ? home.switchesOfSite(draft.original()) : List.of();
        return stayed.stream().filter(other -> link(moved, other)).map(Switch::id).toList();
    }

    /// Powers and links a new switch of a site that had none. Its model is the switch at the same position in the other sites.
    void complete(Switch added) {
        DevicePlace place = DevicePlace.of(before, added);
        Predicate<Switch> isAlike = each -> !shared(each, added).isEmpty();
        List<Switch> models = before.all(Switch.class).filter(isAlike).filter(each -> place.isApartFrom(site(each))).toList();
        if (!models.isEmpty() && place.switchesOfSite(before).isEmpty() && !copies.containsValue(added.id())) {
            int position = place.switchesOfSite(draft.result().topology()).stream().filter(isAlike).toList().indexOf(added);
            Switch model = models.get(position % models.size());
            draft.put(added.withSupplies(power.like(model, place)));
            link(added, model);
        }
    }

    private boolean link(Switch device, Switch far) {
        boolean isChanged = false;
        for (ElementId network : shared(device, far)) {
            isChanged |= SiteLinks.join(draft, site(far).orElseThrow(), site(device).orElseThrow(), network, siteCables);
        }
        return isChanged;
    }

    private List<ElementId> shared(Switch one, Switch other) {
        return draft.all(Network.class).stream().map(Network::id).filter(one::carries).filter(other::carries).toList();
    }

    private List<ElementId> uplinksAtHome(Switch device) {
        return device.uplinks().stream().filter(id -> draft.original().find(id, Switch.class).map(this::home).equals(Optional.of(home(
                device))))
                .toList();
    }

    private boolean isCore(Switch device) {
        Topology topology = before.find(device.id()).isPresent() ? before : draft.original();
        return Uplinks.isTop(former(device), topology);
    }

    private Switch former(Switch device) {
        return before.find(device.id(), Switch.class).orElse(device);
    }

    /// Returns the site of a switch before it moved.
    private Optional<ElementId> home(Switch device) {
        return before.find(device.id()).isPresent() ? PlaceTree.of(before).site(device.id()) : site(device);
    }

    private Optional<ElementId> site(Switch device) {
        return PlaceTree.of(draft.original()).site(device);
    }
}
