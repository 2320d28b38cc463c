package org.quorate.drawing;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Route;
import org.quorate.layout.Box;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;

/// Draws paths as thick lines through their stops. An assumed path is dashed. A cut path ends at a cross, with its reason nearby.
final class PathLook {

    /// Lengths in pixels.
    private static final double LINE = 4;
    private static final double CROSS = 18;

    private static final Shape.Dash DASHED = new Shape.Dash(8, 4);

    private final Scene scene;
    private final View view;
    private final ZoomedArrangement seen;
    private final List<Link> siteLinks;
    private final PathLegs router;
    private final Map<List<Rect>, List<Point>> legs = new LinkedHashMap<>();
    private final Set<Shape> lines = new LinkedHashSet<>();
    private final Set<Shape> marks = new LinkedHashSet<>();
    private final Map<Point, String> cuts = new LinkedHashMap<>();
    /// Each failed part gets one reason.
    private final Set<ElementId> explained = new HashSet<>();

    /// @param links the links that the view draws
    PathLook(Scene scene, View view, List<Link> links) {
        this.scene = scene;
        this.view = view;
        seen = scene.seen(view);
        siteLinks = links.stream().filter(link -> link.kind() == LinkKind.SITES).toList();
        router = new PathLegs(seen, view);
    }

    List<Group> draw(List<PathTrace> traces, TextMeasure measure) {
        traces.forEach(this::add);
        cuts.keySet().forEach(this::addCross);
        Rect all = scene.arrangement().bounds().grown(CROSS * view.unit());
        List<Group> groups = new ArrayList<>();
        groups.add(new Group(BoxId.ROOT.part("paths"), "paths", Group.Layer.LABELS, all, List.copyOf(lines)));
        groups.add(new Group(BoxId.ROOT.part("path stops"), "parts of the paths", Group.Layer.MARKS, all, List.copyOf(marks)));
        groups.addAll(new ReasonCards(view, measure, scene.arrangement().bounds(), obstacles()).draw(cuts));
        return groups;
    }

    private List<Rect> obstacles() {
        Stream<Rect> boxes = seen.boxes().stream().filter(box -> box.kind() != Box.Kind.ROOT)
                .map(box -> box.kind() == Box.Kind.SITE || box.kind() == Box.Kind.RACK ? router.title(box) : box.bounds());
        Stream<List<Point>> routes = Stream.concat(legs.values().stream(), siteLinks.stream().map(Link::route));
        return Stream.concat(boxes, routes.flatMap(Detours::parts)).toList();
    }

    private void add(PathTrace trace) {
        boolean isCut = trace.status() == Route.Status.CUT;
        List<Point> line = new ArrayList<>();
        Rect last = null;
        for (PathTrace.Stop stop : trace.stops()) {
            Optional<Link> link = siteLinks.stream().filter(each -> each.id().equals(BoxId.of(stop.element()))).findFirst();
            Rect box = bounds(stop).orElse(null);
            if (link.isPresent() && last != null) {
                List<Point> route = leaving(last, link.get().route());
                extend(line, last, at(route.getFirst()));
                line.addAll(isCut && stop.equals(trace.stops().getLast()) ? firstHalf(route) : route);
                last = at(line.getLast());
            } else if (box != null) {
                if (last != null && !box.overlaps(last)) {
                    extend(line, last, box);
                }
                last = box;
            }
        }
        addLine(line, trace.status());
        if (!isCut) {
            trace.stops()
                    .forEach(stop -> bounds(stop).ifPresent(box -> marks.add(new Shape.Frame(box.grown(view.unit()), Token.ACCENT, 2))));
        } else if (last != null) {
            Point tip = line.isEmpty() ? new Point(last.centerX(), last.y()) : line.getLast();
            cuts.putIfAbsent(tip, explained.add(trace.stops().getLast().element()) ? trace.reason() : "");
        }
    }

    /// Cables end at the host, not at a VM or resource in it.
    private Optional<Rect> bounds(PathTrace.Stop stop) {
        return seen.show(stop.element()).map(box -> new Routes(seen).outer(box).bounds());
    }

    /// Orients a site link so that it starts at the site that contains a box, or else near the box.
    private List<Point> leaving(Rect box, List<Point> route) {
        Rect site = seen.in(box.grown(1)).stream().filter(each -> each.kind() == Box.Kind.SITE).findFirst().map(Placed::bounds).orElse(box);
        return distance(site, route.getFirst()) <= distance(site, route.getLast()) ? route : route.reversed();
    }

    static double distance(Rect box, Point point) {
        return Link.length(point, new Point(Math.clamp(point.x(), box.x(), box.right()), Math.clamp(point.y(), box.y(), box.bottom())));
    }

    private static List<Point> firstHalf(List<Point> route) {
        List<Point> half = new ArrayList<>(route.subList(0, route.size() / 2));
        Point next = route.get(half.size());
        half.add(new Point((half.getLast().x() + next.x()) / 2, (half.getLast().y() + next.y()) / 2));
        return half;
    }

    private static Rect at(Point point) {
        return new Rect(point.x(), point.y(), 0, 0);
    }

    /// Continues a line along the edge of the box that it has reached, and on to the next box.
    private void extend(List<Point> line, Rect from, Rect to) {
        List<Point> leg = legs.computeIfAbsent(List.of(from, to), _ -> router.between(from, to));
        if (!line.isEmpty()) {
            Point entry = line.getLast();
            Point exit = leg.getFirst();
            double edge = entry.y() <= from.y() || exit.y() <= from.y() ? from.y() : from.bottom();
            line.addAll(List.of(new Point(entry.x(), edge), new Point(exit.x(), edge)));
        }
        line.addAll(leg);
    }

    private void addLine(List<Point> route, Route.Status status) {
        Token ink = status == Route.Status.CUT ? Token.ERROR : Token.ACCENT;
        Shape.Dash dash = status == Route.Status.ASSUMED ? DASHED : Shape.Dash.SOLID;
        Detours.parts(route).forEach(part -> {
            // The dashes of overlapping lines coincide.
            double phase = Math.abs(part.x() + part.y()) * view.zoom() % (DASHED.on() + DASHED.off());
            lines.add(new Shape.Line(part.x(), part.y(), part.right(), part.bottom(), ink, LINE, dash, phase));
        });
        // Fills the corners.
        route.forEach(corner -> lines.add(new Shape.Fill(at(corner).grown(LINE / 2 / view.zoom()), ink)));
    }

    private void addCross(Point tip) {
        Rect square = at(tip).grown(CROSS / 2 * view.unit());
        marks.add(new Shape.Fill(square, Token.ERROR));
        marks.add(new Shape.Glyph(square.x(), square.y(), square.width(), Icon.FAILED, Token.HOST));
    }
}
