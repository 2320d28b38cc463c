package org.quorate.layout;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.layout.Laid.Child;
import org.quorate.model.Diagram;
import org.quorate.model.Diagram.Point;
import org.quorate.model.Diagram.Size;
import org.quorate.model.Diagram.Spot;

/// The positions and sizes that are given in a container: those that somebody has decided, and those that were shown.
///
/// @param room of the container, below its heading
record Pins(Diagram diagram, PreviousPositions seats, BoxId container, Room room) {

    /// width to height that a rack with newcomers comes near to
    private static final double TOWER = 0.5;
    private static final Set<Box.Kind> DROPPED =
            Set.of(Box.Kind.SITE, Box.Kind.RACK, Box.Kind.HOST, Box.Kind.STORAGE, Box.Kind.QUORUM_DEVICE);

    Pins within(BoxId newContainer, Room newRoom) {
        return new Pins(diagram, seats, newContainer, newRoom);
    }

    private Optional<Spot> spot(Box box) {
        return box.id().isElement() ? box.id().element().flatMap(diagram::spot) : Optional.empty();
    }

    Optional<Point> decided(Laid laid) {
        return spot(laid.box()).flatMap(Spot::at).filter(at -> !seats.isLeftOver(laid.box().id(), container, at));
    }

    Optional<Size> storedSize(Box box) {
        return spot(box).flatMap(Spot::size);
    }

    Optional<Rect> stay(Laid laid) {
        return seats.stay(laid.box().id(), container, decided(laid));
    }

    /// Those with a position, apart from each other: first those that stay, then those that have been put somewhere, or beside
    /// that when it is taken.
    List<Child> fixed(List<Laid> boxes) {
        List<Laid> staying = boxes.stream().filter(laid -> stay(laid).isPresent()).toList();
        List<Rect> places = room.grown(staying.stream().map(laid -> stay(laid).orElseThrow()).toList(),
                staying.stream().map(laid -> new Size(laid.width(), laid.height())).toList());
        List<Child> children = new ArrayList<>();
        for (int i = 0; i < staying.size(); i++) {
            children.add(new Child(staying.get(i), places.get(i).x(), places.get(i).y()));
        }
        List<Laid> stored = boxes.stream().filter(laid -> stay(laid).isEmpty() && decided(laid).isPresent()).toList();
        List<Rect> wanted = stored.stream().map(laid -> new Child(laid, decided(laid).orElseThrow().x(), decided(laid).orElseThrow().y()).rect()).toList();
        if (stored.size() == 1 && isShown() && isDropped(stored.getFirst(), wanted.getFirst(), children)) {
            return around(stored.getFirst(), wanted.getFirst(), children);
        }
        // Releases up to 0.3.0 stored positions for cards without ports and trunks.
        boolean haveGrown = stored.stream().flatMap(laid -> laid.box().all()).anyMatch(box -> !box.cabling().equals(Cabling.NONE));
        List<Rect> apart = staying.isEmpty() && haveGrown ? room.apart(wanted) : wanted;
        for (int i = 0; i < stored.size(); i++) {
            put(stored.get(i), room.near(apart.get(i), rects(children)), children);
        }
        return children;
    }

    /// Whether a site, rack or host was put on free ground. A copy begins on its original, which makes no room for it.
    private static boolean isDropped(Laid laid, Rect wanted, List<Child> others) {
        return DROPPED.contains(laid.box().kind()) && others.stream().noneMatch(other -> other.x() < wanted.x() && other.y() < wanted.y()
                && wanted.x() < other.right() - other.laid().box().cabling().margin() && wanted.y() < other.bottom());
    }

    /// Leaves a dropped box where it is. The others make room, unless they are locked.
    private List<Child> around(Laid dropped, Rect wanted, List<Child> others) {
        List<Child> children = new ArrayList<>(others.stream().filter(this::isLocked).toList());
        List<Child> yielding = others.stream().filter(other -> !isLocked(other)).sorted(Comparator.comparingDouble(Child::y)).toList();
        put(dropped, room.dropped(wanted, rects(children), rects(yielding)), children);
        for (Child other : yielding) {
            put(other.laid(), room.givingWay(other.rect(), other.laid().box().kind(), rects(children)), children);
        }
        return children;
    }

    private boolean isLocked(Child child) {
        return spot(child.laid().box()).filter(Spot::locked).isPresent();
    }

    /// Those without one.
    List<Laid> free(List<Laid> boxes) {
        return boxes.stream().filter(laid -> stay(laid).isEmpty() && decided(laid).isEmpty()).toList();
    }

    /// Positions that may lie over others: those of notes.
    List<Child> loose(List<Laid> boxes) {
        return boxes.stream().flatMap(laid -> stay(laid).map(at -> new Point(at.x(), at.y())).or(() -> decided(laid)).stream()
                .map(at -> new Child(laid, at.x(), at.y()))).toList();
    }

    /// Whether the container was shown before, so that those without a position have just come.
    boolean isShown() {
        return seats.knows(container);
    }

    /// Puts newcomers where the container grows least, never left of the first or above it.
    ///
    /// @param inner the room that the container has already
    List<Child> join(List<Child> there, List<Laid> newcomers, Size inner, boolean tower) {
        List<Child> children = new ArrayList<>(there);
        double left = there.stream().mapToDouble(Child::x).min().orElse(Math.max(0, room.left()));
        double top = there.stream().mapToDouble(Child::y).min().orElse(Math.max(0, room.top()));
        Room after = new Room(left, top, room.gapX(), room.gapY());
        for (Laid laid : newcomers) {
            List<Rect> taken = rects(children);
            double right = taken.stream().mapToDouble(Rect::right).max().orElse(0);
            double bottom = taken.stream().mapToDouble(Rect::bottom).max().orElse(0);
            Rect wanted = new Rect(left, top, laid.width(), laid.height());
            List<Child> sites = children.stream().filter(child -> child.laid().box().kind() == Box.Kind.SITE).toList();
            if (laid.box().kind() == Box.Kind.SITE && sites.size() == 1) {
                // Two rooms are side by side.
                Rect beside = new Child(laid, sites.getFirst().right() + room.gapX(), sites.getFirst().y()).rect();
                put(laid, after.near(beside, taken), children);
                continue;
            }
            put(laid, after.free(wanted, taken, place -> {
                double width = Math.max(inner.width(), Math.max(right, place.right())) - left;
                double height = Math.max(inner.height(), Math.max(bottom, place.bottom())) - top;
                return Screen.heightFor(width, height, tower ? TOWER : Screen.SHAPE) + place.y() / 1e4 + place.x() / 1e7;
            }), children);
        }
        return children;
    }

    private static void put(Laid laid, Rect place, List<Child> children) {
        children.add(new Child(laid, place.x(), place.y()));
    }

    private static List<Rect> rects(List<Child> children) {
        return children.stream().map(Child::rect).toList();
    }

    /// The size that a container gets: what its content needs, more if it was larger or somebody has made it so.
    Size size(Box box, double width, double height) {
        Optional<Size> decided = storedSize(box);
        boolean same = decided.equals(box.id().element().flatMap(seats.diagram()::spot).flatMap(Spot::size));
        Size shown = same ? seats.open(box.id()) : new Size(0, 0);
        Size wanted = decided.orElse(shown);
        return new Size(Math.max(width, Math.max(wanted.width(), shown.width())), Math.max(height, Math.max(wanted.height(), shown.height())));
    }
}
