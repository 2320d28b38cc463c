package org.quorate.drawing.scene;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.quorate.analysis.Facts;
import org.quorate.drawing.shape.Level;
import org.quorate.drawing.shape.Pixels;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.state.ChangeList;
import org.quorate.drawing.state.InstanceBoxes;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Lead;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.Sizes;
import org.quorate.layout.cables.CableLine;
import org.quorate.model.Diagram;
import org.quorate.model.ElementId;
import org.quorate.model.Topology;
import org.quorate.simulate.whatif.playback.Snapshot;

/// The boxes of an arrangement as a picture shows them at one zoom, with one [Detail]. Immutable; the contents of a box are laid out when
/// they are first needed.
public final class ZoomedArrangement {
    /// The side of a mark on the corner of a box, in pixels.
    private static final double CORNER = 9.01;

    private final Arrangement arrangement;
    private final Zooms zooms;
    private final View asked;
    private final View view;
    private final Detail detail;
    private final Optional<OverviewLayout> overview;
    private final Map<BoxId, List<Placed>> laid = new ConcurrentHashMap<>();

    private ZoomedArrangement(Zooms zooms, View asked) {
        this.arrangement = zooms.arrangement();
        this.zooms = zooms;
        this.asked = asked;
        Optional<Detail> inPlace = zooms.inPlace(asked);
        Optional<OverviewPlan> plan = inPlace.isPresent() ? Optional.empty() : Optional.of(zooms.plan(asked));
        double least = plan.map(present -> present.leastZoom(asked.shape())).orElse(0.0);
        View legible = asked.zoom() < least ? new View(least, false, asked.spare(), asked.shape()) : asked;
        view = legible;
        detail = inPlace.orElseGet(() -> plan.orElseThrow().cards().detail());
        overview = plan.map(present -> zooms.overview(present, legible));
    }

    /// As it is at 100 %.
    public static ZoomedArrangement of(Arrangement arrangement, Topology topology, Facts facts) {
        return new ZoomedArrangement(new Zooms(arrangement, topology, facts, ChangedBoxes.NONE, new RoutedCables(arrangement), false), View
                .at(1));
    }

    /// A later arrangement at 100 %, which keeps the lines of this one if its boxes and cables are the same.
    public ZoomedArrangement next(Arrangement changed, Topology topology, Facts facts) {
        return new ZoomedArrangement(new Zooms(changed, topology, facts, ChangedBoxes.NONE, zooms.cables().next(changed), false), View.at(
                1));
    }

    /// The same at 100 %, with room for the labels of ports.
    ///
    /// @param diagram the one from which the arrangement was made
    /// @param isOverlay whether they are for the Network overlay, in which they come before the names of VMs and services
    public ZoomedArrangement withPortLabels(Diagram diagram, boolean isOverlay) {
        return new ZoomedArrangement(zooms.labelled(diagram, isOverlay), View.at(1));
    }

    /// The same at 100 %, with each resource on the node that it has at a what-if step.
    public ZoomedArrangement at(Snapshot step) {
        Arrangement after = InstanceBoxes.relocated(arrangement, step);
        ChangedBoxes changed = ChangedBoxes.at(step, arrangement, after, zooms.directory());
        return new ZoomedArrangement(zooms.with(after, changed), View.at(1));
    }

    /// The same at 100 %, in which some boxes have their names at every level.
    public ZoomedArrangement naming(Collection<BoxId> boxes) {
        return new ZoomedArrangement(zooms.with(arrangement, ChangedBoxes.of(boxes, arrangement)), View.at(1));
    }

    /// The same at 100 %, without the fence devices that are behind a shield.
    public ZoomedArrangement showing(ShownDevices devices) {
        return new ZoomedArrangement(zooms.showing(devices), View.at(1));
    }

    /// The same at 100 %, which shows at each zoom only what another picture has room for too.
    ZoomedArrangement matching(ZoomedArrangement other) {
        return new ZoomedArrangement(zooms.beside(other.zooms), View.at(1));
    }

    /// The boxes at 100 %.
    public Arrangement arrangement() {
        return arrangement;
    }

    /// The same at another zoom.
    public ZoomedArrangement at(View next) {
        return next.equals(asked) || next.equals(view) ? this : new ZoomedArrangement(zooms, next);
    }

    /// Returns the view for which the picture is drawn. Below the least zoom of the smallest overview, that overview only shrinks.
    /// Encloses all boxes as they are drawn.
    public Rect bounds() {
        return arrangement().find(BoxId.ROOT).stream().flatMap(root -> children(root).stream()).map(Placed::bounds).reduce(Rect::union)
                .orElse(arrangement().bounds());
    }

    public View view() {
        return view;
    }

    public Detail detail() {
        return detail;
    }

    /// Returns the changes for which this picture has room.
    public ChangedBoxes changed() {
        return view.isFull() ? zooms.changed() : cards().changed();
    }

    /// Returns the list of changes, if a box is the card that an overview has for it.
    public Optional<ChangeList> changeList(Placed box) {
        return box.id().equals(OverviewPlan.CHANGES) ? Optional.of(zooms.list(detail())) : Optional.empty();
    }

    Set<String> absentVoters() {
        return zooms.absentVoters();
    }

    private Cards cards() {
        return zooms.cards(detail);
    }

    /// The lines of cables, trunks, uplinks and site links.
    public List<CableLine> cables() {
        return overview.map(OverviewLayout::lines).orElseGet(zooms.cables()::lines);
    }

    /// The area for the name of an open site or rack in the overview.
    public Optional<Rect> title(Placed place) {
        return overview.flatMap(layout -> layout.title(place.id()));
    }

    /// Returns the first row of a box below the detailed level.
    public Heading heading(Placed box) {
        return cards().heading(arrangement.find(box.id()).orElse(box));
    }

    /// Returns the rows of a stack or a bundle card.
    public List<String> rows(Placed summary) {
        Summary labels = new Summary(cards());
        List<Lead> bundles = summary.box().cabling().ports();
        return bundles.isEmpty() ? List.of(labels.stackLabel(summary.box().children()))
                : bundles.stream().map(labels::bundleLabel).toList();
    }

    /// Returns the labels of single ports, if this picture below the detailed level has room for them.
    public Optional<PortLabels> portLabels() {
        return detail.level() == Level.NAMES && detail.has(Detail.Extra.PORT_SWITCHES)
                ? Optional.of(new PortLabels(detail.has(Detail.Extra.PORT_NETWORKS))) : Optional.empty();
    }

    /// Returns the ports whose labels a card of an overview lists at its foot.
    public List<Lead> listedPorts(Placed card) {
        return cards().listedPorts(card);
    }

    /// Returns the width of the port labels of a card below the detailed level, in pixels.
    public double portLabelWidth(Placed card) {
        return portLabels().map(labels -> labels.width(card)).orElse(0.0);
    }

    /// Returns where a box has the mark of a finding, a state or a difference, below the detailed level. No name reaches there.
    public Rect markArea(Placed box) {
        if (Summary.isCell(box)) {
            return box.bounds();
        }
        Rect at = box.bounds().scaled(view.zoom());
        Heading heading = heading(box);
        if (heading.right() < Pixels.SLOT) {
            // The box of a network reaches up to the next one in the list.
            double right = box.kind() == Kind.NETWORK ? Math.min(at.right(), at.x() + heading.width()) : at.right();
            return new Rect(right - 3, at.y() - CORNER + 4, CORNER, CORNER).scaled(view.unit());
        }
        boolean followsName = box.box().isOpenPlace() || box.kind() == Kind.TRAY || box.kind() == Kind.FENCE_STRIP;
        double left = (followsName ? at.x() + heading.width() : at.right() - portLabelWidth(box)) - heading.right() + 1;
        double middle = box.kind() == Kind.FENCE_STRIP ? at.bottom() - heading.height() / 2 : at.y() + headingMiddle(box);
        return new Rect(left, middle - Pixels.ICON / 2, Pixels.ICON, Pixels.ICON).scaled(view.unit());
    }

    /// Returns the distance from the top of a box to the middle of its name below the detailed level, in pixels.
    public double headingMiddle(Placed box) {
        double height = box.bounds().height() * view.zoom();
        Heading heading = heading(box);
        double least = heading.height();
        if (!heading.roleLine().isEmpty()) {
            return (least - Heading.ROLE_LINE) / 2;
        }
        if (box.box().isOpenPlace()) {
            return (detail.isOverview() ? least : Math.max(least - 1, Math.min(Sizes.HEADER * view.zoom(), Pixels.ROOMY))) / 2 + 0.5;
        }
        double free = changed().tagged().containsKey(box.id()) ? height - Pixels.TAG_ROW : height;
        free -= listedPorts(box).size() * Summary.ROW;
        for (Placed child : contents(box)) {
            free = Math.min(free, (child.bounds().y() - box.bounds().y()) * view.zoom() + 1);
        }
        return Math.min(free, Pixels.ROOMY) / 2;
    }

    /// The boxes directly inside a box of this arrangement.
    public List<Placed> children(Placed parent) {
        if (view.isFull()) {
            return arrangement.children(parent.id());
        }
        List<Placed> contents = contents(parent);
        List<BoxId> departed = changed().departedFrom(parent.id()).stream().map(Placed::id).toList();
        return departed.isEmpty() ? contents : contents.stream().filter(box -> !departed.contains(box.id())).toList();
    }

    /// Returns the former seats of the boxes that have left a host at a what-if step.
    public List<Placed> departed(Placed host) {
        List<Placed> seats = changed().departedFrom(host.id());
        if (view.isFull() || seats.isEmpty()) {
            return seats;
        }
        List<Placed> present = children(host);
        return contents(host).stream().filter(box -> !present.contains(box)).toList();
    }

    private List<Placed> contents(Placed parent) {
        if (parent.box().isOpenPlace()) {
            return overview.map(layout -> layout.children(parent.id())).orElseGet(() -> laid.computeIfAbsent(parent.id(),
                    id -> NoteSpace.enlarged(arrangement.children(id).stream().map(box -> zooms.names().shown(box, view.zoom())).toList(),
                            zooms, view.zoom())));
        }
        if (parent.compact() || (parent.box().children().isEmpty() && changed().departedFrom(parent.id()).isEmpty())) {
            return List.of();
        }
        if (parent.kind() != Kind.FENCE_STRIP) {
            return laid.computeIfAbsent(parent.id(), _ -> cards().inside(parent, view.zoom(), portLabelWidth(parent)));
        }
        if (parent.parent().equals(BoxId.ROOT) && !laid.containsKey(parent.id())) {
            laid.putAll(DeviceRows.of(parent, arrangement, cards(), view.zoom()));
            laid.putIfAbsent(parent.id(), List.of());
        }
        return laid.getOrDefault(parent.id(), List.of());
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
