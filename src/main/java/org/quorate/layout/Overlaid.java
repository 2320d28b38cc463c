package org.quorate.layout;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.PreviousPositions.Seat;
import org.quorate.model.Diagram;
import org.quorate.model.ElementId;

/// An earlier arrangement with what a later one has besides: what is in both stands where it was, and so does what is gone.
///
/// @param gone  the boxes that only the earlier one has
/// @param moved the boxes that stand for the old places of others, with the box of what stood there
public record Overlaid(Arrangement arrangement, Set<BoxId> gone, Map<BoxId, BoxId> moved) {

    /// What has a place of its own; everything else goes with its machine, or where the cluster starts it.
    private static final Set<Kind> STANDING =
            EnumSet.of(Kind.SITE, Kind.RACK, Kind.HOST, Kind.STORAGE, Kind.QUORUM_DEVICE, Kind.PDU, Kind.SWITCH);

    public Overlaid {
        gone = Set.copyOf(gone);
        moved = Map.copyOf(moved);
    }

    /// @param decided of the earlier one
    /// @param diagram what is decided of the later one
    public static Overlaid of(Arrangement before, Diagram decided, Arrangement after, Diagram diagram, CableChanges cables) {
        return new Weaving(before, after, cables).woven(decided, diagram);
    }

    /// The earlier one alone, with everything where it stands here.
    public Arrangement earlier(Arrangement before, Diagram diagram) {
        Map<BoxId, Seat> seats = seats(diagram);
        moved.forEach((spot, now) -> Optional.ofNullable(seats.get(spot)).ifPresent(seat -> seats.put(now, seat)));
        return Packing.arrange(before.containment(), diagram, new PreviousPositions(seats, diagram));
    }

    /// The later one alone, with everything where it stands here.
    public Arrangement later(Arrangement after, Diagram diagram) {
        return Packing.arrange(after.containment(), diagram, new PreviousPositions(seats(diagram), diagram));
    }

    private Map<BoxId, Seat> seats(Diagram diagram) {
        return new HashMap<>(PreviousPositions.NONE.after(arrangement, diagram).all());
    }

    /// Puts the boxes of the earlier arrangement among those of the later one.
    private static final class Weaving {

        private final Arrangement before;
        private final Arrangement after;
        private final CableChanges cables;
        private final Map<BoxId, BoxId> parents;
        private final Map<BoxId, Box> old;
        private final Set<BoxId> gone = new HashSet<>();
        private final Map<BoxId, BoxId> moved = new HashMap<>();

        Weaving(Arrangement before, Arrangement after, CableChanges cables) {
            this.cables = cables;
            this.before = before;
            this.after = after;
            parents = parents(after.containment().root());
            old = before.containment().root().all().collect(Collectors.toMap(Box::id, box -> box, (first, _) -> first));
        }

        Overlaid woven(Diagram decided, Diagram diagram) {
            Box root = woven(after.containment().root());
            Map<ElementId, BoxId> standIns = new LinkedHashMap<>(before.containment().standIns());
            standIns.values().retainAll(gone);
            standIns.putAll(after.containment().standIns());
            Map<BoxId, MachineRole> roles = new HashMap<>(before.containment().roles());
            roles.putAll(after.containment().roles());
            return new Overlaid(
                    Packing.arrange(new Containment(root, standIns, after.containment().instances(), after.containment().promoted(),
                            after.placement(), false, roles, false),
                            diagram, seats(decided)), gone, moved);
        }

        private static Map<BoxId, BoxId> parents(Box root) {
            Map<BoxId, BoxId> parents = new HashMap<>();
            root.all().forEach(box -> box.children().forEach(child -> parents.put(child.id(), box.id())));
            return parents;
        }

        private Box woven(Box box) {
            List<Box> children = new ArrayList<>(box.children().stream().map(this::woven).toList());
            Box earlier = old.get(box.id());
            if (earlier == null) {
                return box.withChildren(children);
            }
            children.addAll(remains(earlier, box.id()));
            return box.withChildren(children).with(box.cabling().withRemoved(earlier.cabling(), cables.removed()));
        }

        private List<Box> remains(Box earlier, BoxId place) {
            return earlier.children().stream().flatMap(child -> remains(child, earlier, place).stream()).toList();
        }

        private Optional<Box> remains(Box child, Box earlier, BoxId place) {
            if (!parents.containsKey(child.id())) {
                List<Box> inside = remains(child, child.id());
                if (!child.id().isElement() && inside.isEmpty() && !child.children().isEmpty()) {
                    return Optional.empty();
                }
                gone.add(child.id());
                return Optional.of(child.withChildren(inside));
            }
            if (STANDING.contains(child.kind()) && !place.equals(parents.get(child.id())) && earlier.id().equals(place)) {
                BoxId spot = child.id().part("was here");
                moved.put(spot, child.id());
                return Optional.of(new Box(spot, child.kind(), List.of(), 0, false, child.cabling().withoutLines(), false));
            }
            return Optional.empty();
        }

        /// The old place of what has moved has its seat.
        private PreviousPositions seats(Diagram decided) {
            Map<BoxId, Seat> seats = new HashMap<>(PreviousPositions.NONE.after(before, decided).all());
            moved.forEach((spot, now) -> Optional.ofNullable(seats.remove(now)).ifPresent(seat -> seats.put(spot, seat)));
            return new PreviousPositions(seats, decided);
        }
    }
}
