package org.quorate.app.view.canvas.state;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.compose.Draft;
import org.quorate.compose.Verdict;
import org.quorate.compose.cabling.Patching;
import org.quorate.compose.cabling.Uplinks;
import org.quorate.compose.drop.Relinking;
import org.quorate.drawing.link.Lanes;
import org.quorate.drawing.link.LinkCourse;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.Statement;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Design;
import org.quorate.model.Diagram.Point;
import org.quorate.model.Diagram.Spot;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;

/// The links of a canvas as things that can be pointed at and selected: which ones are drawn, and which one is meant.
public final class LinkPick {

    /// on the screen, on either side of a line
    private static final double REACH_PX = 5;
    /// from a line's end
    private static final double END_PX = 9;

    private final CanvasModel model;
    private List<Link> drawn = List.of();
    private Optional<Link> pointed = Optional.empty();
    private Optional<BoxId> selected = Optional.empty();
    private Optional<Link> moving = Optional.empty();
    private int held = -1;

    LinkPick(CanvasModel model) {
        this.model = model;
    }

    /// Tells which links the canvas shows.
    public void show(List<Link> links) {
        drawn = links;
        pointed = pointed.flatMap(link -> find(link.id()));
    }

    public List<Link> drawn() {
        return drawn;
    }

    private Optional<Link> find(BoxId id) {
        return drawn.stream().filter(link -> link.id().equals(id)).findFirst();
    }

    /// The link at a point of the screen: it lies above racks and sites, and below all that stands in them.
    /// A port and its label belong to their cable.
    public Optional<Link> at(double x, double y) {
        return CableHits.at(model, x, y).or(() -> lineAt(x, y, link -> link.states().element().isPresent())).or(() -> uplinkEndAt(x, y));
    }

    /// The same, or else a bundle of cables, which can be pointed at but not selected.
    public Optional<Link> under(double x, double y) {
        return at(x, y).or(() -> lineAt(x, y, LinkPick::isBundle));
    }

    private static boolean isBundle(Link link) {
        return (link.kind() == LinkKind.CABLE || link.kind() == LinkKind.RING) && link.states().element().isEmpty();
    }

    /// The ends of an uplink are on the borders of its switches, which would cover them.
    private Optional<Link> uplinkEndAt(double x, double y) {
        return drawn.stream().filter(link -> link.states() instanceof Statement.Uplink && distance(link, x, y) <= REACH_PX)
                .filter(link -> endAt(link, x, y).isPresent()).findFirst();
    }

    /// Returns the switch or network whose trunk is nearest to a point of the screen, if one is within reach.
    public Optional<ElementId> trunkAt(double x, double y) {
        return drawn.stream().filter(link -> link.kind() == LinkKind.TRUNK && distance(link, x, y) <= END_PX)
                .min(Comparator.comparingDouble(link -> distance(link, x, y))).flatMap(link -> link.states().element());
    }

    private Optional<Link> lineAt(double x, double y, Predicate<Link> isWanted) {
        boolean covered = model.hit(x, y).stream().findFirst().map(Placed::kind).filter(kind -> switch (kind) {
            case ROOT, SITE, RACK, FENCE_STRIP, TRAY -> false;
            case SWITCH, SITE_LINK, NETWORK, HOST, VM, GROUP, SERVICE, STORAGE, QUORUM_DEVICE, PDU, FENCE_DEVICE, NOTE -> true;
        }).isPresent();
        return covered ? Optional.empty()
                : drawn.stream().filter(link -> isWanted.test(link) && distance(link, x, y) <= REACH_PX)
                        .min(Comparator.comparingDouble((Link link) -> distance(link, x, y)).thenComparing(Link::faint));
    }

    private double distance(Link link, double x, double y) {
        double nearest = Double.POSITIVE_INFINITY;
        for (int i = 1; i < link.route().size(); i++) {
            nearest = Math.min(nearest, distance(link.route().get(i - 1), link.route().get(i), x, y));
        }
        return nearest;
    }

    /// From a part of a route to a point of the screen.
    private double distance(Point start, Point end, double x, double y) {
        Point from = screen(start);
        Point to = screen(end);
        double dx = Math.max(0, Math.max(Math.min(from.x(), to.x()) - x, x - Math.max(from.x(), to.x())));
        double dy = Math.max(0, Math.max(Math.min(from.y(), to.y()) - y, y - Math.max(from.y(), to.y())));
        return Math.sqrt(dx * dx + dy * dy);
    }

    private Point screen(Point world) {
        return new Point(model.viewport().screenX(world.x()), model.viewport().screenY(world.y()));
    }

    public Optional<Link> pointed() {
        return pointed;
    }

    /// Points at what is at a point of the screen.
    ///
    /// @return whether that is a link that can be selected
    public boolean point(double x, double y) {
        Optional<Link> next = under(x, y);
        point(next);
        return next.filter(link -> !isBundle(link)).isPresent();
    }

    /// The pointer has gone elsewhere.
    public void leave() {
        point(Optional.empty());
    }

    private void point(Optional<Link> next) {
        if (!next.equals(pointed)) {
            pointed = next;
            model.tell();
        }
    }

    /// The selected link, as long as what speaks for it is all that is selected.
    public Optional<Link> selected() {
        return selected.flatMap(this::find).filter(link -> model.selection().ids().size() == 1
                && link.states().element().equals(model.selection().primary()));
    }

    /// The links of what is selected and is nothing but links, such as a constraint.
    public List<Link> ofSelection() {
        return drawn.stream().filter(link -> link.states() instanceof Statement.Whole(ElementId id) && model.selection().contains(id))
                .toList();
    }

    /// The selected link where it would be if it were let go now.
    public Optional<Link> shown() {
        return moving.or(this::selected);
    }

    /// The handle of the selected link that the keys move.
    public Optional<LinkHandle> held() {
        return selected().map(LinkHandle::of).filter(handles -> held >= 0 && held < handles.size()).map(handles -> handles.get(held));
    }

    /// Goes to the next handle of the selected link.
    ///
    /// @param step 1 or -1
    public void hold(int step) {
        selected().map(LinkHandle::of).ifPresent(handles -> {
            held = held < 0 ? step > 0 ? 0 : handles.size() - 1 : Math.floorMod(held + step, handles.size());
            model.tell();
        });
    }

    /// The bend or part of the selected link at a point of the screen that can be moved.
    public Optional<LinkHandle> bend(double x, double y) {
        return selected().stream().flatMap(link -> LinkHandle.of(link).stream())
                .filter(handle -> handle.use() != LinkHandle.Use.END && isNear(handle.place(), x, y)).findFirst();
    }

    /// Shows where the selected link would run.
    public void preview(LinkHandle handle, int right, int down) {
        moving = selected().map(link -> {
            List<Integer> none = Collections.nCopies(Lanes.inner(link), 0);
            List<Integer> by = handle.moved(link, none, right, down);
            return Lanes.moved(link, by, model.view());
        });
        model.tell();
    }

    public void endPreview() {
        moving = Optional.empty();
        model.tell();
    }

    /// Puts a bend or part of the selected link some lanes further.
    public Optional<Edit> move(LinkHandle handle, int right, int down) {
        return selected().flatMap(link -> {
            LinkCourse course = course(link);
            return laid("Move line", link, new LinkCourse(course.bends(), handle.moved(link, course.lanes(), right, down)));
        });
    }

    /// Lets the selected link find its way again; empty where it does already.
    public Optional<Edit> release() {
        return selected().flatMap(link -> laid("Reset line route", link, LinkCourse.NONE));
    }

    /// Gives the selected link a bend at a point of the screen, or takes away the one that was added there. Other corners stay.
    public Optional<Edit> turn(double x, double y) {
        Optional<Link> bendable = selected().filter(link -> !LinkHandle.isRouted(link));
        return bendable.filter(link -> distance(link, x, y) <= END_PX && grip(x, y).isEmpty()).flatMap(link -> {
            List<Point> route = link.route();
            LinkCourse course = course(link);
            Point place = new Point(model.viewport().worldX(x), model.viewport().worldY(y));
            List<LinkCourse> near = IntStream.range(0, route.size() - 1).boxed()
                    .sorted(Comparator.comparingDouble((Integer part) -> distance(route.get(part), route.get(part + 1), x, y)))
                    .takeWhile(part -> distance(route.get(part), route.get(part + 1), x, y) <= END_PX)
                    .map(part -> course.turned(link, part, place, model.view())).toList();
            Optional<LinkCourse> without = near.stream().filter(next -> next.bends().size() < course.bends().size()).findFirst();
            boolean corner = route.stream().anyMatch(each -> isNear(each, x, y));
            return without.isPresent() ? laid("Remove bend", link, without.get())
                    : corner ? Optional.empty() : laid("Add bend", link, near.getFirst());
        });
    }

    /// The same at a handle.
    public Optional<Edit> turn(LinkHandle handle) {
        Point at = screen(handle.place());
        return turn(at.x(), at.y());
    }

    private LinkCourse course(Link link) {
        return LinkCourse.of(link.id(), model.session().design().diagram());
    }

    /// @return empty where the link runs so already
    private Optional<Edit> laid(String label, Link link, LinkCourse course) {
        return link.id().element().filter(_ -> !course.equals(course(link)))
                .map(element -> Edit.of(label, design -> design.withDiagram(design.diagram().with(
                        Map.of(element, design.diagram().spot(element).orElse(Spot.NONE).withLine(Lanes.name(link.id()), course.bends(),
                                course.lanes()))))));
    }

    /// Selects a link, and with it the element that speaks for it. A trunk is part of its switch.
    public void select(Link link) {
        held = -1;
        if (find(link.id()).isEmpty()) {
            // A fencing line is drawn only once it is selected.
            drawn = Stream.concat(drawn.stream(), Stream.of(link)).toList();
        }
        selected = link.kind() == LinkKind.TRUNK ? Optional.empty() : Optional.of(link.id());
        link.states().element().ifPresent(model.selection()::set);
        model.tell();
    }

    public void clear() {
        selected = Optional.empty();
    }

    /// An end of a link that can be put elsewhere.
    ///
    /// @param link  that has it
    /// @param from  the element there
    /// @param stays the element at the other end
    public record Grip(Link link, ElementId from, ElementId stays) {

        /// What comes of putting the end on an element.
        public Verdict on(CanvasModel model, ElementId to) {
            Design design = model.picture().design();
            Facts facts = model.picture().facts();
            if (to.equals(stays) && !(link.states() instanceof Statement.Cable)) {
                return new Verdict.Refusal("A line must connect two different objects");
            }
            return switch (link.states()) {
                case Statement.Whole(ElementId id) -> Relinking.end(design, facts, id, from, to);
                case Statement.Supply(ElementId machine, int number) when stays.equals(machine) ->
                        Relinking.supply(design, machine, number, to);
                case Statement.Cable(Part port) -> new Patching(new Draft(design, facts), port, model.selection().ids()).to(to);
                case Statement.Uplink(ElementId lower, ElementId upper) ->
                        Uplinks.moved(design, lower, upper, from.equals(lower) ? to : lower, from.equals(upper) ? to : upper);
                case Statement.Supply _ -> new Verdict.Refusal("This end of the line is fixed to the host");
                case Statement.Consequence _ ->
                        new Verdict.Refusal("This line shows a target of the fence device. Edit the targets in the inspector");
            };
        }
    }

    /// The end of the selected link at a point of the screen.
    public Optional<Grip> grip(double x, double y) {
        return selected().flatMap(link -> endAt(link, x, y));
    }

    /// Returns the end of a link that a drag from a point of the screen moves. Network lines need not be selected first, and a cable can
    /// be dragged anywhere.
    public Optional<Grip> grip(Link link, double x, double y) {
        if (link.states() instanceof Statement.Cable) {
            return farEnd(link);
        }
        return LinkHandle.isRouted(link) ? endAt(link, x, y) : grip(x, y);
    }

    private Optional<Grip> endAt(Link link, double x, double y) {
        return LinkHandle.of(link).stream().filter(handle -> handle.use() == LinkHandle.Use.END && isNear(handle.place(), x, y)).findFirst()
                .flatMap(handle -> grip(link, handle));
    }

    /// Returns the end of a network line at its switch or site.
    public Optional<Grip> farEnd(Link link) {
        return LinkHandle.isRouted(link) ? grip(link, LinkHandle.of(link).getLast()) : Optional.empty();
    }

    /// The end of the selected link that a handle stands for.
    public Optional<Grip> grip(LinkHandle handle) {
        return selected().filter(_ -> handle.use() == LinkHandle.Use.END).flatMap(link -> grip(link, handle));
    }

    private Optional<Grip> grip(Link link, LinkHandle handle) {
        if (link.states() instanceof Statement.Cable(Part port)) {
            return Optional.of(new Grip(link, port.element(), port.element()));
        }
        if (link.states() instanceof Statement.Uplink(ElementId lower, ElementId upper)) {
            return Optional.of(handle.at() == 0 ? new Grip(link, lower, upper) : new Grip(link, upper, lower));
        }
        if (link.kind() == LinkKind.SITES) {
            return end(link, handle.place(), link.states().element())
                    .flatMap(site -> link.states().element().map(label -> new Grip(link, site, label)));
        }
        Point other = handle.at() == 0 ? link.route().getLast() : link.route().getFirst();
        return end(link, handle.place(), Optional.empty())
                .flatMap(from -> end(link, other, Optional.of(from)).map(stays -> new Grip(link, from, stays)));
    }

    private boolean isNear(Point world, double x, double y) {
        Point at = screen(world);
        return Math.hypot(at.x() - x, at.y() - y) <= END_PX;
    }

    /// The element that stands nearest to an end. A frame of fence devices stands for the first of them.
    private Optional<ElementId> end(Link link, Point at, Optional<ElementId> other) {
        return link.ends().stream().flatMap(id -> model.seen().find(id).stream())
                .sorted(Comparator.comparingDouble(placed -> distance(placed.bounds(), at)))
                .flatMap(placed -> placed.box().all().filter(box -> box.kind() != Kind.FENCE_STRIP).limit(1))
                .flatMap(box -> box.id().element().stream())
                .filter(id -> !other.equals(Optional.of(id))).findFirst();
    }

    private static double distance(Rect rect, Point at) {
        return Math.hypot(Math.max(0, Math.max(rect.x() - at.x(), at.x() - rect.right())),
                Math.max(0, Math.max(rect.y() - at.y(), at.y() - rect.bottom())));
    }

    /// What removes a link; it changes nothing where the link follows from something else.
    public Edit removal(Link link) {
        return switch (link.states()) {
            case Statement.Whole(ElementId id) -> Edit.remove("Delete diagram line", List.of(id));
            case Statement.Supply(ElementId machine, int number) -> Relinking.unplugged(machine, number);
            case Statement.Cable(Part port) -> Patching.removal(model.session().design(), port);
            case Statement.Uplink(ElementId from, ElementId to) -> Uplinks.removal(from, to);
            case Statement.Consequence _ -> Edit.of("Delete diagram line", design -> design);
        };
    }
}
