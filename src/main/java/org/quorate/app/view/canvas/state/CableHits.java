package org.quorate.app.view.canvas.state;

import java.util.Optional;
import org.quorate.analysis.hardware.Part;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.Statement;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.layout.Placed;
import org.quorate.model.Diagram.Point;

/// Finds the parts of cables at a point of the screen: ports with their labels, junction dots and question marks.
public final class CableHits {

    private static final double PORT_PX = 7;
    private static final double DOT_PX = 6;
    /// In world units.
    private static final double QUESTION_RADIUS = 8;
    private static final double LABEL_INSET = 9;
    /// The average width of a letter in a label.
    private static final double LETTER = 6.5;

    private CableHits() {
    }

    /// Returns the cable whose port, label or end is at a point. Of several, the nearest.
    static Optional<Link> at(CanvasModel model, double x, double y) {
        Viewport viewport = model.viewport();
        Point at = new Point(viewport.worldX(x), viewport.worldY(y));
        Optional<Link> nearest = Optional.empty();
        double least = Double.POSITIVE_INFINITY;
        for (Link link : model.links().drawn()) {
            if (link.states() instanceof Statement.Cable(Part port)) {
                double toPort = Math.abs(link.route().getFirst().y() - at.y());
                if (toPort < least && isOnPort(model, link, port, at)) {
                    least = toPort;
                    nearest = Optional.of(link);
                }
                double toEnd = distance(end(link), at);
                if (toEnd < least && toEnd <= endReach(link, viewport)) {
                    least = toEnd;
                    nearest = Optional.of(link);
                }
            }
        }
        return nearest;
    }

    public static boolean isOnQuestionMark(Link link, Viewport viewport, double x, double y) {
        Point at = new Point(viewport.worldX(x), viewport.worldY(y));
        return link.end() == Link.End.QUESTION && distance(end(link), at) <= endReach(link, viewport);
    }

    private static Point end(Link link) {
        Point last = link.route().getLast();
        return link.end() == Link.End.QUESTION ? new Point(last.x() + QUESTION_RADIUS, last.y()) : last;
    }

    private static double endReach(Link link, Viewport viewport) {
        return Math.max(DOT_PX / viewport.zoom(), link.end() == Link.End.QUESTION ? QUESTION_RADIUS + 1 : DOT_PX);
    }

    private static boolean isOnPort(CanvasModel model, Link link, Part port, Point at) {
        Point square = link.route().getFirst();
        double reach = Math.max(PORT_PX, PORT_PX / model.viewport().zoom());
        if (Math.abs(square.y() - at.y()) > reach || at.x() > square.x() + reach) {
            return false;
        }
        return at.x() >= square.x() - Math.max(reach, labelWidth(model, port));
    }

    private static double labelWidth(CanvasModel model, Part port) {
        ZoomedArrangement seen = model.seen();
        Placed card = seen.show(port.element()).orElse(null);
        if (card == null || !seen.view().isFull() || !seen.arrangement().labelsPorts()) {
            return card == null ? 0 : seen.portLabelWidth(card) * seen.view().unit();
        }
        return card.box().cabling().ports().stream().filter(lead -> lead.cables().getFirst().from().equals(port))
                .mapToDouble(lead -> LABEL_INSET + lead.label(card.id()).length() * LETTER).max().orElse(0);
    }

    private static double distance(Point one, Point other) {
        return Math.hypot(one.x() - other.x(), one.y() - other.y());
    }
}
