package org.quorate.drawing.scene;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.drawing.shape.Level;
import org.quorate.layout.Box.Kind;

/// States what one picture shows. It applies to all objects of a kind.
///
/// @param depth   the innermost objects that have their names
/// @param changes the room that failed and moved objects get, even if their kind is only counted
/// @param extras  the further texts for which every box of their kind has room
public record Detail(Level level, Depth depth, Changes changes, Set<Extra> extras) {
    static final Detail DETAILED = new Detail(Level.DETAILED, Depth.SERVICES, Changes.EXPLAINED, Set.of());
    /// The forms of the level of names, in the order of preference. The last one needs the least room.
    static final List<Detail> NAMES = List.of(names(Set.of(Extra.ROLES, Extra.OTHER_ROLES, Extra.LARGE_NAMES)),
            names(Set.of(Extra.ROLES, Extra.OTHER_ROLES)), names(Set.of(Extra.ROLES)), names(Set.of(Extra.ROLES, Extra.SHORT_ROLES)),
            names(Set.of(Extra.VOTES)), names(Set.of()));
    /// The overviews that list ports, in the order of preference. Those that only count VMs or services are for the Network overlay.
    static final List<Detail> LISTING_PORTS = Stream.of(Depth.SERVICES, Depth.GUESTS, Depth.HOSTS)
            .map(depth -> new Detail(Level.OVERVIEW, depth, Changes.EXPLAINED, Set.of(Extra.PORT_ROWS))).toList();
    static final Detail LABELLED_BUNDLES = overview(Extra.PORT_NETWORKS);
    /// The overviews that have all names and the votes of the nodes, in the order of preference.
    static final List<Detail> STATING_VOTES =
            List.of(overview(Extra.ROLES, Extra.OTHER_ROLES), overview(Extra.ROLES), overview(Extra.VOTES));
    /// The overviews without further texts, in the order of preference.
    static final List<Detail> OVERVIEWS = List.of(overview(Depth.SERVICES, Changes.EXPLAINED), overview(Depth.GUESTS, Changes.EXPLAINED),
            overview(Depth.HOSTS, Changes.EXPLAINED), overview(Depth.HOSTS, Changes.RECEIVED), overview(Depth.HOSTS, Changes.NAMED),
            overview(Depth.STACKS, Changes.EXPLAINED), overview(Depth.RACKS, Changes.EXPLAINED), overview(Depth.RACKS, Changes.NAMED),
            overview(Depth.HOSTS, Changes.MARKED), overview(Depth.STACKS, Changes.MARKED), overview(Depth.RACKS, Changes.MARKED));

    public enum Changes {
        /// They have their names. A host also states its condition, and outlines the guests that have left.
        EXPLAINED,
        /// They have their names. A host without room for the resources that it has received names them in a tag.
        RECEIVED,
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
        /// The line with the role and the votes, below the name of a host and of a VM that is a cluster node or remote node.
        ROLES,
        /// That line has one word for the role.
        SHORT_ROLES,
        /// In place of that line, the votes after the name.
        VOTES,
        /// After the name: the role of every other VM and of storage, and the votes of a quorum device.
        OTHER_ROLES,
        /// Names of at least 12 pixels.
        LARGE_NAMES,
        /// In an overview, each card lists the labels of its ports below its contents.
        PORT_ROWS,
        PORT_NETWORKS,
        PORT_SWITCHES, FEEDS, SWITCH_ROWS
    }

    public Detail {
        extras = Set.copyOf(extras);
    }

    static Detail names(Set<Extra> extras) {
        return new Detail(Level.NAMES, Depth.SERVICES, Changes.EXPLAINED, extras);
    }

    private static Detail overview(Extra... extras) {
        return new Detail(Level.OVERVIEW, Depth.SERVICES, Changes.EXPLAINED, Set.of(extras));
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

    /// Keeps only the extras that another picture has too.
    Detail withExtrasOf(Detail other) {
        return new Detail(level, depth, changes, extras.stream().filter(other::has).collect(Collectors.toSet()));
    }

    public boolean has(Extra extra) {
        return extras.contains(extra);
    }

    /// Whether the boxes of a kind have room for the shield of a node.
    public boolean hasShield(Kind kind) {
        return level == Level.DETAILED || (kind == Kind.HOST && level == Level.NAMES)
                || ((kind == Kind.HOST || kind == Kind.VM) && statesVotes());
    }

    Detail withoutExtras() {
        return new Detail(level, depth, changes, Set.of());
    }

    boolean statesVotes() {
        return has(Extra.ROLES) || has(Extra.VOTES);
    }

    public boolean isOverview() {
        return level == Level.OVERVIEW;
    }
}
