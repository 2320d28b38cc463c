package org.quorate.model;

import java.util.List;
import java.util.Optional;

/// Finds the pairs of core switches. Two switches form a pair if each lists the other as its only uplink within their site. The cable
/// between them leads to no higher switch, so both remain core switches.
public final class SwitchPairs {

    private SwitchPairs() {
    }

    /// Returns the other switch of a pair.
    public static Optional<ElementId> peer(Topology topology, Switch device) {
        List<Switch> near = uplinksInSite(topology, device);
        if (near.size() != 1) {
            return Optional.empty();
        }
        Switch other = near.getFirst();
        boolean isMutual = uplinksInSite(topology, other).stream().map(Switch::id).toList().equals(List.of(device.id()));
        return isMutual ? Optional.of(other.id()) : Optional.empty();
    }

    /// Returns the uplinks of a switch without the cable to its peer.
    public static List<ElementId> uplinks(Topology topology, Switch device) {
        return peer(topology, device).map(peer -> device.uplinks().stream().filter(id -> !id.equals(peer)).toList())
                .orElse(device.uplinks());
    }

    /// Returns the switches that a switch lists, unless they are known to be in another site.
    public static List<Switch> uplinksInSite(Topology topology, Switch device) {
        return device.uplinks().stream().distinct().flatMap(id -> topology.find(id, Switch.class).stream())
                .filter(other -> !other.id().equals(device.id()) && !areApart(topology, device, other)).toList();
    }

    /// Whether two switches are known to be in different sites.
    public static boolean areApart(Topology topology, Switch one, Switch other) {
        Optional<ElementId> own = PlaceTree.of(topology).site(one);
        Optional<ElementId> far = PlaceTree.of(topology).site(other);
        return own.isPresent() && far.isPresent() && !own.equals(far);
    }
}
