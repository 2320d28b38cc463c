package org.quorate.drawing.link;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.paths.Route;
import org.quorate.drawing.scene.LineParts;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.state.PathTrace;
import org.quorate.layout.Box;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.cables.CableLine;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;

/// Draws paths as thick lines on the cables that they use. An assumed path is dashed. Where no cable is stated, a path is a thin dotted
/// line. A cut path ends at a cross, with its reason nearby.
public final class PathLook {

    /// Lengths in pixels.
    private static final double LINE = 4;
    private static final double FAR_LINE = 3;
    private static final double THIN_LINE = 2;
    private static final double CROSS = 18;
    private static final double FRAME_RADIUS = 7;
    private static final Shape.Dash DASHED = new Shape.Dash(8, 4);
    private static final Shape.Dash DOTTED = new Shape.Dash(3, 3);

    private final Scene scene;
    private final View view;
    private final ZoomedArrangement seen;
    private final PathLegs router;
    private final PathCourse course;
    private final Set<List<Point>> legs = new LinkedHashSet<>();
    private final Set<Shape> lines = new LinkedHashSet<>();
    private final Set<Shape> marks = new LinkedHashSet<>();
    private final Map<Point, String> cuts = new LinkedHashMap<>();
    /// Each failed part gets one reason.
    private final Set<ElementId> explained = new HashSet<>();

    public PathLook(Scene scene, View view) {
        this.scene = scene;
        this.view = view;
        seen = scene.seen(view);
        router = new PathLegs(seen, view);
        course = new PathCourse(scene, view, router);
    }

    public List<Group> draw(List<PathTrace> traces, TextMeasure measure) {
        traces.forEach(this::add);
        cuts.keySet().forEach(this::addCross);
        Rect all = routes().flatMap(LineParts::parts).reduce(scene.arrangement().bounds(), Rect::union).grown(CROSS * view.unit());
        List<Group> groups = new ArrayList<>();
        groups.add(new Group(BoxId.ROOT.part("paths"), "paths", Group.Layer.LINKS, all, List.copyOf(lines)));
        groups.add(new Group(BoxId.ROOT.part("path stops"), "parts of the paths", Group.Layer.MARKS, all, List.copyOf(marks)));
        groups.addAll(new ReasonCards(view, measure, scene.arrangement().bounds(), obstacles()).draw(cuts));
        return groups;
    }

    private Stream<List<Point>> routes() {
        return Stream.concat(legs.stream(), seen.cables().stream().map(CableLine::points));
    }

    private List<Rect> obstacles() {
        Stream<Rect> boxes = seen.boxes().stream().filter(box -> box.kind() != Box.Kind.ROOT)
                .map(box -> box.kind() == Box.Kind.SITE || box.kind() == Box.Kind.RACK ? router.title(box) : box.bounds());
        return Stream.concat(boxes, routes().flatMap(LineParts::parts)).toList();
    }

    private void add(PathTrace trace) {
        boolean isCut = trace.status() == Route.Status.CUT;
        Token ink = isCut ? Token.ERROR : Token.ACCENT;
        PathCourse.Pieces pieces = course.of(trace);
        for (List<Point> route : pieces.stated()) {
            addLine(route, ink, view.isFull() ? LINE : FAR_LINE, trace.status() == Route.Status.ASSUMED ? DASHED : Shape.Dash.SOLID);
        }
        for (List<Point> route : pieces.unstated()) {
            legs.add(route);
            addLine(route, ink, THIN_LINE, DOTTED);
        }
        if (isCut) {
            pieces.tip().ifPresent(tip -> cuts.putIfAbsent(tip, explained.add(trace.stops().getLast().element()) ? trace.reason() : ""));
        } else {
            trace.stops().forEach(stop -> seen.show(stop.element()).map(new Routes(seen)::outer).ifPresent(this::addFrame));
        }
    }

    private void addFrame(Placed box) {
        marks.add(new Shape.Frame(box.bounds().grown(view.unit()), Token.ACCENT, 2, view.isFull() ? FRAME_RADIUS : 0));
    }

    static double distance(Rect box, Point point) {
        return Link.length(point, new Point(Math.clamp(point.x(), box.x(), box.right()), Math.clamp(point.y(), box.y(), box.bottom())));
    }

    private static Rect at(Point point) {
        return new Rect(point.x(), point.y(), 0, 0);
    }

    private void addLine(List<Point> route, Token ink, double px, Shape.Dash dash) {
        LineParts.parts(route).forEach(part -> {
            // The dashes of overlapping lines coincide.
            double period = dash.on() + dash.off();
            double phase = dash.isSolid() ? 0 : ((part.x() + part.y()) * view.zoom() % period + period) % period;
            lines.add(new Shape.Line(part.x(), part.y(), part.right(), part.bottom(), ink, px, dash, phase));
        });
        // Fills the corners.
        route.forEach(corner -> lines.add(new Shape.Fill(at(corner).grown(px / 2 / view.zoom()), ink)));
    }

    private void addCross(Point tip) {
        Rect square = at(tip).grown(CROSS / 2 * view.unit());
        marks.add(new Shape.Fill(square, Token.ERROR));
        marks.add(new Shape.Glyph(square.x(), square.y(), square.width(), Icon.FAILED, Token.HOST));
    }
}
