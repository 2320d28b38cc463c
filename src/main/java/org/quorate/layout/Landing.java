package org.quorate.layout;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.layout.Box.Kind;

/// Where boxes stand in a container after something has been put down in it: what was put down, and the others, which make
/// room for it. A site or rack makes nobody move, it goes beside what it would lie on.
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
                .filter(placed -> CONTAINERS.contains(placed.kind()) || placed.kind() == Kind.SWITCH || arrangement.isInSwitchRow(placed)
                        || firm.test(placed))
                .forEach(placed -> places.put(placed.id(), placed.footprint()));
        Rect inner = arrangement.inner(container);
        Room room = new Room(inner.x(), inner.y(), gap(moved, Sizes.HOST_GAP_X), gap(moved, Sizes.HOST_GAP_Y));
        List<Rect> loose = others.stream().filter(placed -> !places.containsKey(placed.id())).map(Placed::footprint).toList();
        for (Placed placed : moved) {
            Rect wanted = placed.footprint().moved(dx, dy);
            if (!SOLID.contains(placed.kind())) {
                places.put(placed.id(), wanted);
            } else if (CONTAINERS.contains(placed.kind()) || joinsRow.test(placed)) {
                List<Rect> taken = new ArrayList<>(places.values());
                taken.addAll(loose);
                places.put(placed.id(),
                        joinsRow.test(placed) ? SwitchRow.landing(wanted, around, room, taken) : room.near(wanted, taken));
            } else {
                places.put(placed.id(), room.near(moved.size() == 1 ? inLine(wanted, loose) : wanted, List.copyOf(places.values())));
            }
        }
        others.stream().filter(placed -> !places.containsKey(placed.id()))
                .forEach(placed -> places.put(placed.id(), below(placed.footprint(), places.values())));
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
    private static Rect inLine(Rect wanted, List<Rect> others) {
        return others.stream().filter(other -> other.overlaps(wanted) && other.y() < wanted.y()).findFirst()
                .map(other -> new Rect(other.x(), wanted.y() < other.centerY() ? other.y() : other.bottom() + Sizes.HOST_GAP_Y,
                        wanted.width(), wanted.height()))
                .orElse(wanted);
    }

    private static Rect below(Rect box, Collection<Rect> taken) {
        Rect place = box;
        boolean clear = false;
        while (!clear) {
            Rect at = place;
            double lowest = taken.stream().filter(at::overlaps).mapToDouble(Rect::bottom).max().orElse(Double.NaN);
            clear = Double.isNaN(lowest);
            place = clear ? at : at.moved(0, lowest + Sizes.HOST_GAP_Y - at.y());
        }
        return place;
    }
}
