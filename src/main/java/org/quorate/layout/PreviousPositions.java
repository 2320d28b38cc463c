package org.quorate.layout;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.layout.Box.Kind;
import org.quorate.model.Diagram;
import org.quorate.model.Diagram.Point;
import org.quorate.model.Diagram.Size;
import org.quorate.model.Diagram.Spot;

/// The last shown positions of fence devices and of the boxes in sites, racks, hosts, the tray and the canvas. The next layout keeps them
/// where it can. They belong to an editing session; [StoredPositions] adds them to the design.
///
/// @param diagram what was decided then
public record PreviousPositions(Map<BoxId, Seat> all, Diagram diagram) {

    /// nothing has been shown yet
    public static final PreviousPositions NONE = new PreviousPositions(Map.of(), Diagram.EMPTY);

    private static final Set<Kind> PLACES = EnumSet.of(Kind.ROOT, Kind.SITE, Kind.RACK);
    private static final Size NO_SIZE = new Size(0, 0);

    /// @param bounds relative to the box around it
    /// @param open   the size that a site or rack has when it is not folded; nothing for other boxes
    public record Seat(BoxId parent, Rect bounds, Size open) {
    }

    public PreviousPositions {
        all = Map.copyOf(all);
    }

    /// The seats after an arrangement has been shown. What it hides keeps its seat.
    public PreviousPositions after(Arrangement arrangement, Diagram decided) {
        Map<BoxId, Seat> seats = new HashMap<>();
        all.forEach((id, seat) -> {
            if (arrangement.isHidden(id)) {
                seats.put(id, seat);
            }
        });
        for (Placed placed : arrangement.boxes()) {
            holder(arrangement, placed).ifPresent(holder -> seats.put(placed.id(),
                    new Seat(holder.id(), placed.footprint().moved(-holder.bounds().x(), -holder.bounds().y()), open(placed))));
        }
        return new PreviousPositions(seats, decided);
    }

    /// The box in which a box keeps its position. A fence device keeps it whether or not a frame joins it with others.
    private static Optional<Placed> holder(Arrangement arrangement, Placed placed) {
        Optional<Placed> parent = arrangement.find(placed.parent()).filter(_ -> placed.kind() != Kind.ROOT);
        if (placed.kind() == Kind.FENCE_DEVICE) {
            return parent.filter(FenceBand::isFrame).flatMap(frame -> arrangement.find(frame.parent())).or(() -> parent);
        }
        return parent.filter(around -> isPlace(around) || around.kind() == Kind.HOST || around.kind() == Kind.TRAY);
    }

    /// What stood in a place that is gone stands in what was around it, where it was. There is no room for all of it when that place
    /// was folded; what is in the way then has no seat.
    PreviousPositions within(Box root) {
        Set<BoxId> present = root.all().map(Box::id).collect(Collectors.toCollection(LinkedHashSet::new));
        Map<BoxId, Seat> seats = new HashMap<>(all);
        seats.keySet().retainAll(present);
        List<BoxId> homeless = present.stream().filter(id -> seats.containsKey(id) && !present.contains(seats.get(id).parent())).toList();
        homeless.forEach(seats::remove);
        for (BoxId id : homeless) {
            Seat stays = Objects.requireNonNull(all.get(id));
            while (!present.contains(stays.parent()) && all.containsKey(stays.parent())) {
                Seat gone = Objects.requireNonNull(all.get(stays.parent()));
                stays = new Seat(gone.parent(), stays.bounds().moved(gone.bounds().x(), gone.bounds().y()), stays.open());
            }
            Seat wanted = stays;
            if (seats.values().stream()
                    .noneMatch(other -> other.parent().equals(wanted.parent()) && other.bounds().overlaps(wanted.bounds()))) {
                seats.put(id, wanted);
            }
        }
        return new PreviousPositions(seats, diagram);
    }

    /// Keeps only the positions in sites, racks and the canvas.
    PreviousPositions inPlaces(Arrangement shown) {
        Map<BoxId, Seat> seats = new HashMap<>(all);
        seats.values().removeIf(seat -> shown.find(seat.parent()).filter(PreviousPositions::isPlace).isEmpty());
        return new PreviousPositions(seats, diagram);
    }

    static boolean isPlace(Placed placed) {
        return PLACES.contains(placed.kind());
    }

    /// Whether a box has kept the position that it had in another container, and that position is outside its new container.
    boolean isLeftOver(BoxId id, BoxId container, Point stored) {
        Seat seat = all.get(id);
        if (seat == null || seat.parent().equals(container) || !all.containsKey(container)) {
            return false;
        }
        boolean isOutside = stored.x() >= open(container).width() || stored.y() >= open(container).height();
        return isOutside && id.element().flatMap(diagram::spot).flatMap(Spot::at).equals(Optional.of(stored));
    }

    private Size open(Placed placed) {
        if (!isPlace(placed)) {
            return NO_SIZE;
        }
        return placed.isClosed() ? open(placed.id()) : new Size(placed.bounds().width(), placed.bounds().height());
    }

    Size open(BoxId id) {
        return Optional.ofNullable(all.get(id)).map(Seat::open).orElse(NO_SIZE);
    }

    /// Whether a place was there, so that what comes into it is new.
    boolean knows(BoxId id) {
        return id.equals(BoxId.ROOT) ? !all.isEmpty() : all.containsKey(id);
    }

    /// Where a box stays in a container, unless somebody has decided otherwise since.
    Optional<Rect> stay(BoxId id, BoxId container, Optional<Point> decided) {
        return Optional.ofNullable(all.get(id)).filter(seat -> seat.parent().equals(container)).map(Seat::bounds)
                .filter(bounds -> decided.isEmpty() || decided.equals(id.element().flatMap(diagram::spot).flatMap(Spot::at))
                        || Math.abs(decided.get().x() - bounds.x()) < 1 && Math.abs(decided.get().y() - bounds.y()) < 1);
    }
}
