package org.quorate.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.Sizes;
import org.quorate.model.Diagram.Point;

/// Bundles the lines of a rack at a small zoom. Each network or PDU has one lane left of the hosts, with a branch to each host.
/// Routes begin at their shared end, so that the dashes of a bundle coincide.
///
/// @param lanes the number of lanes; lane 0 is next to the hosts
record Gutter(ZoomedArrangement seen, View view, Placed rack, int lanes) {

    /// In pixels, as the next three.
    private static final double PITCH = 6;
    private static final double MARGIN = 5;
    private static final double FOLD_ARROW = 18;
    private static final double MOST_FOOT = 12;

    /// The rack that a box is in directly.
    static Optional<Placed> rackOf(Placed box, ZoomedArrangement seen) {
        return seen.find(box.parent()).filter(parent -> parent.kind() == Kind.RACK);
    }

    /// From a horizontal line above or below the hosts to a box.
    List<Point> fromHeight(double y, int lane, Placed box) {
        return branch(List.of(new Point(x(lane), y)), lane, box);
    }

    /// From a PDU at the rack's foot to a box.
    List<Point> fromPdu(Rect pdu, int lane, Placed box) {
        boolean isFirstInRow = pdu.x() < rack.bounds().x() + Sizes.GUTTER + px(1);
        double top = pdu.x() + Math.min(px(8), pdu.width() / 2);
        return branch(isFirstInRow ? List.of(new Point(pdu.x(), pdu.centerY()), new Point(x(lane), pdu.centerY()))
                : List.of(new Point(top, pdu.y()), new Point(top, foot(lane)), new Point(x(lane), foot(lane))), lane, box);
    }

    /// A box in a further column is reached below the hosts, and then through the gap before its column.
    private List<Point> branch(List<Point> start, int lane, Placed box) {
        Rect bounds = box.bounds();
        double y = bounds.y() + Math.min(px(8 + lane * PITCH), bounds.height() * share(lane));
        List<Point> route = new ArrayList<>(start);
        double x = contents().stream().filter(other -> other.right() <= bounds.x()).map(Rect::right).max(Double::compare)
                .map(neighbour -> bounds.x() - Math.min(bounds.x() - neighbour, px(PITCH * (lanes + 1))) * share(lane)).orElse(x(lane));
        if (x != x(lane)) {
            extend(route, new Point(x(lane), foot(lane)));
            extend(route, new Point(x, foot(lane)));
        }
        extend(route, new Point(x, y));
        extend(route, new Point(bounds.x(), y));
        return route;
    }

    private static void extend(List<Point> route, Point next) {
        if (!route.getLast().equals(next)) {
            OrthogonalRouter.extend(route, next);
        }
    }

    private double x(int lane) {
        double room = Sizes.GUTTER - px(MARGIN + (view.level() == Level.OVERVIEW ? FOLD_ARROW : 2));
        return rack.bounds().x() + Sizes.GUTTER - px(MARGIN) - lane * Math.min(px(PITCH), room / Math.max(1, lanes - 1));
    }

    /// The height of a lane between the hosts and the PDUs.
    private double foot(int lane) {
        double hosts = contents().stream().mapToDouble(Rect::bottom).max().orElse(rack.bounds().y());
        double pdus = seen.children(rack).stream().filter(child -> child.kind() == Kind.PDU).mapToDouble(pdu -> pdu.bounds().y()).min()
                .orElse(rack.bounds().bottom());
        return hosts + Math.min(pdus - hosts, px(MOST_FOOT)) * share(lane);
    }

    private List<Rect> contents() {
        return seen.children(rack).stream().filter(child -> child.kind() != Kind.PDU).map(Placed::bounds).toList();
    }

    private double share(int lane) {
        return (lane + 1.0) / (lanes + 1);
    }

    private double px(double pixels) {
        return pixels * view.unit();
    }
}
