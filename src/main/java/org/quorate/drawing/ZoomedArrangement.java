package org.quorate.drawing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.cables.CableLine;
import org.quorate.model.ElementId;

/// Where everything stands as seen at a zoom. Sites, racks and machines keep their places; what is inside of them is laid out for each
/// level, so that its name has room. Immutable; a box is laid out when it is first asked for.
public final class ZoomedArrangement {

    private final Arrangement arrangement;
    private final Map<BoxId, List<Placed>> full;
    private final View view;
    private final Supplier<List<CableLine>> cables;
    private final Map<BoxId, List<Placed>> laid = new ConcurrentHashMap<>();

    private ZoomedArrangement(Arrangement arrangement, Map<BoxId, List<Placed>> full, View view, Supplier<List<CableLine>> cables) {
        this.cables = cables;
        this.arrangement = arrangement;
        this.full = full;
        this.view = view;
    }

    /// As it is at 100 %.
    public static ZoomedArrangement of(Arrangement arrangement) {
        return of(arrangement, new RoutedCables(arrangement));
    }

    /// The same cables between the boxes of [Arrangement#showing], at 100 %.
    public ZoomedArrangement with(Arrangement shown) {
        return shown == arrangement ? this : of(shown, cables);
    }

    private static ZoomedArrangement of(Arrangement arrangement, Supplier<List<CableLine>> cables) {
        Map<BoxId, List<Placed>> children = new LinkedHashMap<>();
        for (Placed placed : arrangement.boxes()) {
            if (placed.kind() != Kind.ROOT) {
                children.computeIfAbsent(placed.parent(), _ -> new ArrayList<>()).add(placed);
            }
        }
        return new ZoomedArrangement(arrangement, children, View.at(1), cables);
    }

    /// The same at another zoom.
    public ZoomedArrangement at(View next) {
        return next.equals(view) ? this : new ZoomedArrangement(arrangement, full, next, cables);
    }

    /// The lines of cables, trunks, uplinks and site links.
    public List<CableLine> cables() {
        return view.level().compareTo(Level.NAMES) >= 0 ? cables.get() : List.of();
    }

    /// The boxes directly inside a box of this arrangement.
    public List<Placed> children(Placed parent) {
        List<Placed> children = full.getOrDefault(parent.id(), List.of());
        return view.isFull() || children.isEmpty() ? children
                : laid.computeIfAbsent(parent.id(),
                        id -> new Inside(parent, follow(children, arrangement.find(id).orElse(parent).bounds(), parent.bounds()), view)
                                .boxes());
    }

    /// What is inside goes with a box that stands elsewhere than at 100 %.
    private static List<Placed> follow(List<Placed> children, Rect from, Rect to) {
        return from.equals(to) ? children
                : children.stream().map(child -> Inside.at(child, Inside.moved(child.bounds(), from, to))).toList();
    }

    /// A box, or what stands for it where it is not told apart; empty when that is the whole drawing.
    public Optional<Placed> find(BoxId id) {
        return arrangement.find(id).flatMap(this::seen).filter(placed -> placed.kind() != Kind.ROOT);
    }

    private Optional<Placed> seen(Placed placed) {
        if (view.isFull() || placed.kind() == Kind.ROOT) {
            return Optional.of(placed);
        }
        return arrangement.find(placed.parent()).flatMap(this::seen)
                .map(parent -> children(parent).stream().filter(child -> child.id().equals(placed.id())).findFirst().orElse(parent));
    }

    /// What stands in the same box as a box, itself included.
    List<Placed> beside(Placed placed) {
        return arrangement.find(placed.parent()).flatMap(this::seen).map(this::children).orElse(List.of());
    }

    /// The box that shows an element.
    public Optional<Placed> show(ElementId element) {
        return arrangement.show(element).flatMap(placed -> find(placed.id()));
    }

    /// The boxes that show the instances of an element. Most elements have one.
    public List<Placed> instances(ElementId element) {
        return arrangement.instances(element).stream().flatMap(id -> arrangement.visible(id).flatMap(placed -> find(placed.id())).stream())
                .distinct().toList();
    }

    /// Every box, each after the one around it.
    public List<Placed> boxes() {
        return collect(_ -> true);
    }

    /// The boxes that an area touches, each after the one around it.
    public List<Placed> in(Rect area) {
        return collect(placed -> placed.bounds().x() <= area.right() && area.x() <= placed.bounds().right()
                && placed.bounds().y() <= area.bottom() && area.y() <= placed.bounds().bottom());
    }

    /// The boxes at a point, the innermost first.
    public List<Placed> at(double x, double y) {
        return collect(placed -> placed.bounds().contains(x, y)).reversed();
    }

    /// A box and everything inside of it.
    public List<Placed> tree(Placed placed) {
        List<Placed> found = new ArrayList<>(List.of(placed));
        collect(placed, _ -> true, found);
        return found;
    }

    private List<Placed> collect(Predicate<Placed> wanted) {
        List<Placed> found = new ArrayList<>();
        arrangement.find(BoxId.ROOT).ifPresent(root -> collect(root, wanted, found));
        return found;
    }

    private void collect(Placed parent, Predicate<Placed> wanted, List<Placed> found) {
        for (Placed child : children(parent)) {
            if (wanted.test(child)) {
                found.add(child);
                collect(child, wanted, found);
            }
        }
    }
}
