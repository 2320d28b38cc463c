package org.quorate.drawing.scene;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.quorate.analysis.Facts;
import org.quorate.drawing.shape.Pixels;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.cables.CableLine;
import org.quorate.model.ElementId;
import org.quorate.model.Topology;

/// Where everything stands as seen at a zoom. Sites, racks and machines keep their places; what is inside of them is laid out for each
/// level, so that its name has room. From afar, sites and racks are [folded][FoldedLayout]. Immutable; a box is laid out when it is first
/// asked for.
public final class ZoomedArrangement {

    /// Less than half the gap between PDUs, and between the rows of the list of networks.
    private static final double PDU_GROWTH = 2.75;
    private static final double LIST_GROWTH = 4.5;

    private final Arrangement arrangement;
    private final Zooms zooms;
    private final View view;
    private final Optional<FoldedLayout> folded;
    private final Map<BoxId, List<Placed>> laid = new ConcurrentHashMap<>();

    private ZoomedArrangement(Zooms zooms, View view) {
        this.arrangement = zooms.arrangement();
        this.zooms = zooms;
        this.view = view;
        folded = view.isFull() ? Optional.empty() : zooms.folded(view);
    }

    /// As it is at 100 %.
    public static ZoomedArrangement of(Arrangement arrangement, Topology topology, Facts facts) {
        return new ZoomedArrangement(new Zooms(arrangement, new NameSizes(topology, facts), new RoutedCables(arrangement)), View.at(1));
    }

    /// A later arrangement at 100 %, which keeps the lines of this one if its boxes and cables are the same.
    public ZoomedArrangement next(Arrangement changed, Topology topology, Facts facts) {
        return new ZoomedArrangement(new Zooms(changed, new NameSizes(topology, facts), zooms.cables().next(changed)), View.at(1));
    }

    /// The same at 100 %, without the fence devices that are behind a shield.
    public ZoomedArrangement showing(ShownDevices devices) {
        return new ZoomedArrangement(zooms.showing(devices), View.at(1));
    }

    /// The boxes at 100 %.
    public Arrangement arrangement() {
        return arrangement;
    }

    /// The same at another zoom.
    public ZoomedArrangement at(View next) {
        return next.equals(view) ? this : new ZoomedArrangement(zooms, next);
    }

    /// The lines of cables, trunks, uplinks and site links.
    public List<CableLine> cables() {
        return folded.map(FoldedLayout::lines).orElseGet(zooms.cables()::lines);
    }

    /// The area for the name of an open site or rack, if it is folded.
    public Optional<Rect> title(Placed place) {
        return folded.flatMap(layout -> layout.title(place.id()));
    }

    /// The boxes directly inside a box of this arrangement.
    public List<Placed> children(Placed parent) {
        List<Placed> children = arrangement.children(parent.id());
        if (view.isFull() || children.isEmpty()) {
            return children;
        }
        if (parent.box().isOpenPlace()) {
            return folded.map(layout -> layout.children(parent.id()))
                    .orElseGet(() -> laid.computeIfAbsent(parent.id(), _ -> children.stream().map(this::enlarged).toList()));
        }
        return Summary.isReduced(parent) ? List.of() : laid.computeIfAbsent(parent.id(),
                id -> new Inside(parent, follow(children, arrangement.find(id).orElse(parent).bounds(), parent.bounds()), view).boxes());
    }

    /// Low and narrow boxes grow into the gaps around them, so that they keep their names.
    private Placed enlarged(Placed box) {
        Rect at = box.bounds();
        if (box.kind() == Kind.PDU || box.kind() == Kind.NETWORK) {
            double growth = Math.clamp((Pixels.LINE * view.unit() - at.height()) / 2, 0, box.kind() == Kind.PDU ? PDU_GROWTH : LIST_GROWTH);
            double top = box.kind() == Kind.PDU ? at.y() - growth : at.y();
            return Inside.at(box, new Rect(at.x(), top, at.width(), at.height() + 2 * growth));
        }
        return box.kind() == Kind.SWITCH || box.kind() == Kind.SITE_LINK ? Inside.at(box, zooms.enlarged().getOrDefault(box.id(), at))
                : box;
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
    public List<Placed> beside(Placed placed) {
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

    /// The objects of the stack whose name is at a point. Empty on a cell, and beside all stacks.
    public List<ElementId> stacked(double x, double y) {
        return at(x, y).stream().limit(1).filter(box -> Summary.is(box) && box.box().cabling().ports().isEmpty())
                .flatMap(stack -> stack.box().children().stream()).flatMap(member -> member.id().element().stream()).toList();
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
