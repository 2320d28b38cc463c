package org.quorate.layout;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.layout.Box.Kind;

/// Where boxes stand in a container after something has been put down in it: what was put down, and the others, which make
/// room for it.
///
/// @param places the footprint of each box that stands in the container then, absolute
public record Landing(Map<BoxId, Rect> places) {

    private static final Set<Kind> CONTAINERS = EnumSet.of(Kind.SITE, Kind.RACK);
    private static final Set<Kind> SOLID =
            EnumSet.of(Kind.SWITCH, Kind.SITE, Kind.RACK, Kind.HOST, Kind.VM, Kind.GROUP, Kind.SERVICE, Kind.STORAGE,
                    Kind.QUORUM_DEVICE, Kind.FENCE_DEVICE);

    /// Puts boxes down at a distance from where they are.
    ///
    /// @param firm whether a box makes no room
    public static Landing of(Arrangement arrangement, BoxId container, List<Placed> moved, double dx, double dy, Predicate<Placed> firm) {
        Set<BoxId> own = moved.stream().map(Placed::id).collect(Collectors.toSet());
        Placed around = arrangement.find(container).orElseThrow();
        // An array joins the row if it is nearer to that than to the racks.
        double rowEnd = !RowArrays.areAllowedIn(around.box()) ? Double.NEGATIVE_INFINITY
                : (around.bounds().y() + SwitchRow.lowest(around.box()) + arrangement.top(container)) / 2;
        Predicate<Placed> joinsRow = placed -> placed.kind() == Kind.SWITCH
                || (placed.kind() == Kind.STORAGE && placed.bounds().y() + dy < rowEnd);
        // The switches and the arrays of the row keep following their place until one of their kind is moved.
        Set<Kind> movedInRow = moved.stream().filter(joinsRow).map(Placed::kind).collect(Collectors.toSet());
        List<Placed> others =
                arrangement.children(container).stream().filter(placed -> isSolid(arrangement, placed) && !own.contains(placed.id()))
                        .filter(placed -> movedInRow.contains(placed.kind()) || !arrangement.isInSwitchRow(placed))
                        .sorted(Comparator.comparingDouble(placed -> placed.footprint().y())).toList();
        Map<BoxId, Rect> places = new LinkedHashMap<>();
        others.stream()
                .filter(placed -> placed.kind() == Kind.SWITCH || arrangement.isInSwitchRow(placed) || firm.test(placed))
                .forEach(placed -> places.put(placed.id(), placed.footprint()));
        Rect inner = arrangement.inner(container);
        Room room = new Room(inner.x(), inner.y(), gap(moved, Sizes.HOST_GAP_X), gap(moved, Sizes.HOST_GAP_Y));
        List<Placed> yielding = others.stream().filter(placed -> !places.containsKey(placed.id())).toList();
        List<Rect> loose = yielding.stream().map(Placed::footprint).toList();
        List<Rect> containers = yielding.stream().filter(placed -> CONTAINERS.contains(placed.kind())).map(Placed::footprint).toList();
        List<Rect> cards = yielding.stream().filter(placed -> !CONTAINERS.contains(placed.kind())).map(Placed::bounds).toList();
        Map<BoxId, Rect> notes = new LinkedHashMap<>();
        for (Placed placed : moved) {
            Rect wanted = placed.footprint().moved(dx, dy);
            List<Rect> taken = List.copyOf(places.values());
            if (!SOLID.contains(placed.kind())) {
                notes.put(placed.id(), wanted);
            } else if (joinsRow.test(placed)) {
                places.put(placed.id(), SwitchRow.landing(wanted, around, room, Stream.concat(taken.stream(), loose.stream()).toList()));
            } else if (CONTAINERS.contains(placed.kind())) {
                places.put(placed.id(), room.dropped(wanted, taken, loose));
            } else {
                places.put(placed.id(), room.dropped(moved.size() == 1 ? inLine(wanted, cards) : wanted, taken, containers));
            }
        }
        yielding.forEach(placed -> places.put(placed.id(), room.givingWay(placed.footprint(), placed.kind(), places.values())));
        places.putAll(notes);
        return new Landing(places);
    }

    /// The power units of a rack stand at its foot.
    private static boolean isSolid(Arrangement arrangement, Placed placed) {
        return SOLID.contains(placed.kind())
                || placed.kind() == Kind.PDU && arrangement.find(placed.parent()).filter(parent -> parent.kind() == Kind.RACK).isEmpty();
    }

    private static double gap(List<Placed> moved, double usual) {
        return moved.stream().anyMatch(placed -> placed.kind() == Kind.SITE) ? Sizes.SITE_GAP
                : moved.stream().anyMatch(placed -> placed.kind() == Kind.RACK) ? Sizes.RACK_GAP : usual;
    }

    /// Put down on another one, it takes that one's place or, on its lower half, the place below it.
    public static Rect inLine(Rect wanted, List<Rect> others) {
        return others.stream().filter(other -> other.overlaps(wanted) && other.y() < wanted.y() && other.x() < wanted.centerX()).findFirst()
                .map(other -> new Rect(other.x(), wanted.y() < other.centerY() ? other.y() : other.bottom() + Sizes.HOST_GAP_Y,
                        wanted.width(), wanted.height()))
                .orElse(wanted);
    }
}
