package org.quorate.drawing.link;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.Route;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.state.PathTrace;
import org.quorate.layout.BoxId;
import org.quorate.layout.Cable;
import org.quorate.layout.Lead;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.cables.CableLine;
import org.quorate.model.Diagram.Point;
import org.quorate.model.Element;
import org.quorate.model.Network;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;

/// Finds the drawn cables, uplinks and site links that a path uses, and the legs between them for which the design states no cable.
final class PathCourse {

    /// Lengths in pixels.
    private static final double QUESTION_MARK = 16;
    private static final double BEFORE_END = 14;

    private final Scene scene;
    private final View view;
    private final ZoomedArrangement seen;
    private final PathLegs router;
    private final Map<Part, CableLine> cables = new HashMap<>();
    private final Map<List<BoxId>, List<Point>> uplinks = new HashMap<>();
    private final Map<BoxId, List<CableLine>> siteLinks = new HashMap<>();
    private final Map<List<Rect>, List<Point>> legs = new HashMap<>();

    /// @param stated   the routes along drawn lines
    /// @param unstated the routes between objects that no drawn line joins
    /// @param tip      just before the end of the path; empty: nothing of it is drawn
    record Pieces(List<List<Point>> stated, List<List<Point>> unstated, Optional<Point> tip) {}

    /// A box, or a point without one.
    private record Position(Rect bounds, Optional<BoxId> box) {

        static Position of(Placed box) {
            return new Position(box.bounds(), Optional.of(box.id()));
        }

        static Position of(Point point) {
            return new Position(new Rect(point.x(), point.y(), 0, 0), Optional.empty());
        }
    }

    /// The part of a path at one stop.
    ///
    /// @param routes in the direction of the path
    private record Hop(Step step, Position entry, List<List<Point>> routes, Position exit) {}

    private enum Step {
        BOX, DEPARTURE, SITE_LINK, ARRIVAL
    }

    PathCourse(Scene scene, View view, PathLegs router) {
        this.scene = scene;
        this.view = view;
        this.router = router;
        seen = scene.seen(view);
        for (CableLine line : seen.cables()) {
            switch (line.kind()) {
                case CABLE, OPEN -> line.lead().cables().forEach(cable -> cables.put(cable.from(), line));
                case DIRECT -> {
                    Cable cable = line.lead().cables().getFirst();
                    Lead back = new Lead(Optional.of(line.from()), List.of(cable));
                    cables.put(cable.from(), line);
                    cables.put(cable.farPort().orElseThrow(),
                            new CableLine(line.kind(), line.lead().to().orElseThrow(), back, line.points().reversed(), Optional.empty()));
                }
                case UPLINK -> line.lead().to().ifPresent(to -> {
                    uplinks.put(List.of(line.from(), to), line.wholeRoute());
                    uplinks.put(List.of(to, line.from()), line.wholeRoute().reversed());
                });
                case SITE_LINK -> siteLinks.computeIfAbsent(line.from(), _ -> new ArrayList<>()).add(line);
                case TRUNK -> {
                }
            }
        }
    }

    Pieces of(PathTrace trace) {
        List<Hop> hops = hops(trace);
        List<List<Point>> stated = new ArrayList<>();
        List<List<Point>> unstated = new ArrayList<>();
        Optional<Point> tip = hops.stream().findFirst().map(hop -> new Point(hop.entry.bounds.centerX(), hop.entry.bounds.y()));
        for (int i = 0; i < hops.size(); i++) {
            Hop hop = hops.get(i);
            Optional<List<Point>> direct = directRoute(hops, i);
            List<Point> approach = direct.isPresent() ? direct.get() : leg(hops.get(i - 1).exit.bounds, hop.entry.bounds);
            (direct.isPresent() ? stated : unstated).add(approach);
            boolean isCutHere = trace.status() == Route.Status.CUT && i == hops.size() - 1;
            List<List<Point>> routes = isCutHere ? beforeCut(hop) : hop.routes;
            stated.addAll(routes);
            List<Point> last = routes.isEmpty() ? approach : routes.getLast();
            if (last.size() > 1) {
                tip = Optional.of(hop.step == Step.DEPARTURE && isCutHere ? last.getLast() : beforeEnd(last));
            }
        }
        return new Pieces(stated, unstated, tip);
    }

    /// A cut path ends at the label of a site link. It does not leave the port at which it begins.
    private List<List<Point>> beforeCut(Hop hop) {
        return switch (hop.step) {
            case BOX, ARRIVAL -> hop.routes;
            case SITE_LINK -> hop.routes.subList(0, 1);
            case DEPARTURE -> {
                Point port = hop.routes.getFirst().getFirst();
                yield List.of(List.of(port, new Point(port.x() + BEFORE_END * view.unit(), port.y())));
            }
        };
    }

    /// Leaves room for a cross outside the box at which a route ends.
    private Point beforeEnd(List<Point> route) {
        Point end = route.getLast();
        Point corner = route.get(route.size() - 2);
        double back = Math.min(BEFORE_END * view.unit(), Link.length(corner, end));
        return new Point(end.x() + Math.signum(corner.x() - end.x()) * back, end.y() + Math.signum(corner.y() - end.y()) * back);
    }

    /// Returns the drawn route to a hop, which has no points if the path is already there. Empty if no drawn line leads there.
    ///
    /// A cable or uplink between two sites stands for the site links that it uses, so these need no legs of their own.
    private Optional<List<Point>> directRoute(List<Hop> hops, int index) {
        if (index == 0) {
            return Optional.of(List.of());
        }
        int before = index - 1;
        int after = index;
        while (before > 0 && hops.get(before).step == Step.SITE_LINK) {
            before--;
        }
        while (after < hops.size() - 1 && hops.get(after).step == Step.SITE_LINK) {
            after++;
        }
        Position from = hops.get(before).exit;
        Position to = hops.get(after).entry;
        if (from.equals(to)) {
            return Optional.of(List.of());
        }
        List<BoxId> pair = Stream.concat(from.box.stream(), to.box.stream()).toList();
        return Optional.ofNullable(uplinks.get(pair)).map(route -> hops.get(index).step == Step.SITE_LINK ? List.of() : route);
    }

    private List<Point> leg(Rect from, Rect to) {
        return from.overlaps(to) ? List.of() : legs.computeIfAbsent(List.of(from, to), _ -> router.between(from, to));
    }

    private List<Hop> hops(PathTrace trace) {
        List<Hop> hops = new ArrayList<>();
        Optional<Placed> card = Optional.empty();
        boolean hasLeft = false;
        for (PathTrace.Stop stop : trace.stops()) {
            Optional<Placed> box = box(stop);
            CableLine cable = stop.port().map(cables::get).orElse(null);
            if (cable != null && cable.kind() == CableLine.Kind.DIRECT && hasLeft) {
                // The departure has led all the way.
                cable = null;
            }
            Element element = scene.topology().find(stop.element()).orElse(null);
            hasLeft |= element instanceof Switch || element instanceof Network || element instanceof SiteLink;
            if (box.isEmpty() || (cable == null && box.equals(card))) {
                continue;
            }
            List<CableLine> halves = siteLinks.getOrDefault(box.get().id(), List.of());
            Position here = Position.of(box.get());
            if (cable != null) {
                hops.add(hasLeft ? new Hop(Step.ARRIVAL, target(cable), List.of(cable.wholeRoute().reversed()), here)
                        : new Hop(Step.DEPARTURE, here, List.of(cable.wholeRoute()), target(cable)));
                hasLeft = true;
            } else if (halves.size() == 2 && !hops.isEmpty()) {
                hops.add(crossing(halves, hops.getLast().exit.bounds));
            } else {
                hops.add(new Hop(Step.BOX, here, List.of(), here));
            }
            card = box;
        }
        return hops;
    }

    /// Cables end at the host, not at a VM or resource in it. Only a network without switches has a box among the cables.
    private Optional<Placed> box(PathTrace.Stop stop) {
        if (scene.topology().find(stop.element(), Network.class).isPresent()) {
            return scene.arrangement().visible(BoxId.of(stop.element())).flatMap(box -> seen.find(box.id()));
        }
        return seen.show(stop.element()).map(new Routes(seen)::outer);
    }

    /// The switch of a cable, or the question mark of an open port.
    private Position target(CableLine cable) {
        Point end = cable.points().getLast();
        double side = QUESTION_MARK * Math.min(view.unit(), 1.5);
        return cable.lead().to().flatMap(seen::find).map(Position::of)
                .orElseGet(() -> new Position(new Rect(end.x(), end.y() - side / 2, side, side), Optional.empty()));
    }

    /// Crosses a site link from the site that is nearer to a box.
    private Hop crossing(List<CableLine> halves, Rect from) {
        Point centre = new Point(from.centerX(), from.centerY());
        List<CableLine> ordered = halves.stream().sorted(Comparator.comparingDouble(half -> distanceOfSite(half, centre))).toList();
        List<Point> in = ordered.getFirst().points().reversed();
        List<Point> out = ordered.getLast().points();
        return new Hop(Step.SITE_LINK, Position.of(in.getFirst()), List.of(in, out), Position.of(out.getLast()));
    }

    private double distanceOfSite(CableLine half, Point point) {
        return half.lead().to().flatMap(seen::find).map(site -> PathLook.distance(site.bounds(), point)).orElse(Double.MAX_VALUE);
    }
}
