package org.quorate.drawing.scene;

import java.util.List;
import java.util.Set;
import org.quorate.drawing.shape.Level;
import org.quorate.layout.Box.Kind;

/// States what one picture shows. It applies to all objects of a kind.
///
/// @param depth   the innermost objects that have their names
/// @param changes the room that failed and moved objects get, even if their kind is only counted
/// @param extras  the further texts for which every box of their kind has room
public record Detail(Level level, Depth depth, Changes changes, Set<Extra> extras) {
    static final Detail DETAILED = new Detail(Level.DETAILED, Depth.SERVICES, Changes.EXPLAINED, Set.of());
    static final Detail NAMES = new Detail(Level.NAMES, Depth.SERVICES, Changes.EXPLAINED, Set.of());
    /// The overviews in the order of preference. Cables lose their labels before any object loses its name.
    static final List<Detail> OVERVIEWS = List.of(
            new Detail(Level.OVERVIEW, Depth.SERVICES, Changes.EXPLAINED, Set.of(Extra.PORT_NETWORKS)),
            overview(Depth.SERVICES, Changes.EXPLAINED), overview(Depth.GUESTS, Changes.EXPLAINED),
            overview(Depth.HOSTS, Changes.EXPLAINED), overview(Depth.HOSTS, Changes.NAMED),
            overview(Depth.STACKS, Changes.EXPLAINED), overview(Depth.RACKS, Changes.EXPLAINED), overview(Depth.RACKS, Changes.NAMED),
            overview(Depth.HOSTS, Changes.MARKED), overview(Depth.STACKS, Changes.MARKED), overview(Depth.RACKS, Changes.MARKED));

    public enum Changes {
        /// They have their names. A host also states its condition, and outlines the guests that have left.
        EXPLAINED,
        NAMED,
        /// Too many have changed for their names.
        MARKED
    }

    /// Names give way to counts from the inside.
    public enum Depth {
        SERVICES, GUESTS, HOSTS,
        /// The hosts of a place are the cells of one stack.
        STACKS,
        /// The PDUs are a stack too, and a rack is as narrow as its switches.
        RACKS
    }

    /// A text that only some pictures have room for.
    public enum Extra {
        PORT_NETWORKS, PORT_SWITCHES, FEEDS, SWITCH_ROWS
    }

    public Detail {
        extras = Set.copyOf(extras);
    }

    private static Detail overview(Depth depth, Changes changes) {
        return new Detail(Level.OVERVIEW, depth, changes, Set.of());
    }

    /// Whether the objects of a kind have their names. Otherwise they are counted.
    public boolean names(Kind kind) {
        Depth last = switch (kind) {
            case SERVICE, GROUP -> Depth.SERVICES;
            case VM -> Depth.GUESTS;
            case HOST -> Depth.HOSTS;
            case PDU -> Depth.STACKS;
            case ROOT, SITE, RACK, SWITCH, SITE_LINK, NETWORK, STORAGE, QUORUM_DEVICE, FENCE_STRIP, FENCE_DEVICE, TRAY, NOTE -> Depth.RACKS;
        };
        return depth.compareTo(last) <= 0;
    }

    public boolean has(Extra extra) {
        return extras.contains(extra);
    }

    public boolean isOverview() {
        return level == Level.OVERVIEW;
    }
}
