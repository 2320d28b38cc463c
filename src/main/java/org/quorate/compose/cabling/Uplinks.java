package org.quorate.compose.cabling;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.PlaceTree;
import org.quorate.model.Ports;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.SwitchPairs;
import org.quorate.model.Topology;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;

/// Adds, moves and removes uplinks between switches.
public final class Uplinks {

    private Uplinks() {
    }

    static Verdict added(Switch from, Switch to) {
        if (from.uplinks().contains(to.id()) || to.uplinks().contains(from.id())) {
            return Verdict.refused(from.name() + " and " + to.name() + " are already connected");
        }
        // Switches without uplinks count as connected to each other.
        String price = from.uplinks().isEmpty() ? ", and then reaches other switches only through it" : "";
        return Verdict.of(Offer.changing("Add uplink from " + from.name() + " to " + to.name(),
                from.name() + " gets an uplink to " + to.name() + price,
                with(from, to.id())));
    }

    public static Switch with(Switch device, ElementId uplink) {
        return withUplinks(device, Stream.concat(device.uplinks().stream(), Stream.of(uplink)));
    }

    /// Connects each new switch without uplinks to the top switches of the linked sites. The site links alone suffice for a switch with
    /// hosts, unless the design shows the uplinks of its networks.
    public static Design acrossSites(Topology before, Design design) {
        Topology now = design.topology();
        List<Switch> linked = new ArrayList<>();
        for (Switch added : now.all(Switch.class).filter(each -> before.find(each.id()).isEmpty() && each.uplinks().isEmpty()).toList()) {
            List<Switch> alike = before.all(Switch.class).filter(each -> added.networks().stream().anyMatch(each::carries)).toList();
            boolean hasHosts = now.all(Host.class).flatMap(host -> Ports.all(host).stream())
                    .anyMatch(port -> port.through().equals(Optional.of(added.id())));
            if (!hasHosts || alike.stream().anyMatch(each -> hasUplinkBesidesSiteCables(each, before))) {
                linked.add(withUplinks(added, alike.stream().filter(each -> isTop(each, now) && areInLinkedSites(added, each, now))
                        .map(Switch::id)));
            }
        }
        return Edit.put("", linked).apply(design);
    }

    private static boolean hasUplinkBesidesSiteCables(Switch device, Topology topology) {
        org.quorate.model.SiteCables cables = org.quorate.model.SiteCables.of(topology);
        return SwitchPairs.uplinks(topology, device).stream().anyMatch(other -> !cables.join(device.id(), other));
    }

    static boolean isTop(Switch device, Topology topology) {
        return SwitchPairs.peer(topology, device).isPresent() || SwitchPairs.uplinksInSite(topology, device).isEmpty();
    }

    private static boolean areInLinkedSites(Switch one, Switch other, Topology topology) {
        List<ElementId> sites = Stream.of(one, other).flatMap(each -> PlaceTree.of(topology).site(each).stream()).distinct().toList();
        return sites.size() == 2 && topology.all(SiteLink.class).anyMatch(link -> List.of(link.from(), link.to()).containsAll(sites));
    }

    /// Replaces the uplink between two switches with another uplink.
    public static Verdict moved(Design design, ElementId oldFrom, ElementId oldTo, ElementId from, ElementId to) {
        if (from.equals(oldFrom) && to.equals(oldTo)) {
            return Verdict.refused("The uplink already ends at this switch");
        }
        Edit removal = removal(oldFrom, oldTo);
        Topology rest = removal.apply(design).topology();
        Optional<Switch> lower = rest.find(from, Switch.class);
        Optional<Switch> upper = rest.find(to, Switch.class);
        if (lower.isEmpty() || upper.isEmpty()) {
            return Verdict.refused("An uplink must connect two switches");
        }
        Verdict added = added(lower.get(), upper.get());
        return added instanceof Verdict.Offers offers
                ? Verdict.of(
                        new Offer(offers.best().effect(), Edit.of("Move uplink", removal.then(offers.best().edit())::apply), List.of(from)))
                : added;
    }

    /// Removes the uplink from both switches, because each can name the other.
    public static Edit removal(ElementId one, ElementId other) {
        return Edit.of("Delete uplink", design -> without(without(design, one, other), other, one));
    }

    private static Design without(Design design, ElementId from, ElementId to) {
        return Changes.element(design, from, Switch.class,
                device -> withUplinks(device, device.uplinks().stream().filter(id -> !id.equals(to))));
    }

    static Switch withUplinks(Switch device, Stream<ElementId> uplinks) {
        return new Switch(device.id(), device.name(), device.place(), device.networks(), device.supplies(), uplinks.toList());
    }
}
