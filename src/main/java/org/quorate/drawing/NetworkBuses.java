package org.quorate.drawing;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Diagram.Point;

/// Draws a line across the whole site for each network whose bar has become a label beside other labels.
record NetworkBuses(Scene scene, Directory directory, ZoomedArrangement seen, View view) {

    /// Between two lines, in pixels.
    static final double PITCH = 4;

    Stream<Link> all() {
        return scene.arrangement().boxes().stream().filter(placed -> placed.kind() == Kind.NETWORK).flatMap(bar -> shown(bar).stream())
                .flatMap(label -> bus(label).stream().flatMap(bus -> lines(label, bus)));
    }

    /// A bar at this zoom, unless it is left out.
    Optional<Placed> shown(Placed bar) {
        return seen.find(bar.id()).filter(found -> found.kind() == Kind.NETWORK);
    }

    /// The bar or line at which the connections of a network end.
    Rect edge(Placed shown) {
        return bus(shown).orElse(shown.bounds());
    }

    private Optional<Rect> bus(Placed label) {
        List<Placed> row =
                seen.beside(label).stream().filter(other -> other.kind() == Kind.NETWORK && other.bounds().y() == label.bounds().y())
                        .toList();
        double y = label.bounds().bottom() + (row.indexOf(label) + 1) * PITCH * view.unit();
        return scene.arrangement().find(label.id()).filter(_ -> row.size() > 1)
                .map(bar -> new Rect(row.getFirst().bounds().x(), y, bar.bounds().width(), 0));
    }

    private Stream<Link> lines(Placed label, Rect bus) {
        Point tap = new Point(label.bounds().x() + 3 * view.unit(), bus.y());
        return Stream.of(link(label, "line", List.of(new Point(bus.x(), bus.y()), new Point(bus.right(), bus.y())), Link.End.NONE),
                link(label, "tap", List.of(tap, new Point(tap.x(), label.bounds().bottom())), Link.End.JOINT));
    }

    private Link link(Placed label, String part, List<Point> route, Link.End start) {
        return new Link(label.id().part((label.id().part() + " " + part).strip()), directory.kind(label.id().element().orElseThrow()),
                new Captions(scene, directory).of(label), Set.of(label.id()), new Statement.Consequence(Optional.empty()), route, start,
                Link.End.NONE, "");
    }
}
