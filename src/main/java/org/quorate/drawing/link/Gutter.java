package org.quorate.drawing.link;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.Sizes;
import org.quorate.model.Diagram.Point;

/// Routes the power lines of a rack. Each PDU has one lane left of the cards, with a branch to each of its supplies.
/// Routes begin at the PDU, so that the dashes of a lane coincide.
final class Gutter {

    /// Lengths in pixels.
    private static final double PITCH = 8;
    private static final double MARGIN = 5;
    private static final double OUTLET = 26;
    private static final double BRANCH_PITCH = 16;
    private static final double MOST_FOOT = 12;

    private final View view;
    private final Rect rack;
    /// The PDU of each lane, from the cards outwards.
    private final List<BoxId> lanes;
    private final List<Placed> contents;
    private final List<Rect> cards;
    /// The left edge of the cards and PDUs, which a folded rack moves.
    private final double left;
    private final double lowestCard;
    private final double highestPdu;

    Gutter(Scene scene, View view, Placed rack) {
        this.view = view;
        this.rack = rack.bounds();
        lanes = scene.arrangement().children(rack.id()).stream().filter(child -> child.kind() == Kind.PDU).map(Placed::id).toList();
        contents = scene.seen(view).children(rack);
        cards = contents.stream().filter(child -> child.kind() != Kind.PDU && child.kind() != Kind.SWITCH).map(Placed::footprint).toList();
        left = contents.stream().filter(child -> child.kind() != Kind.SWITCH).mapToDouble(child -> child.bounds().x())
                .reduce(this.rack.x() + Sizes.GUTTER, Math::min);
        lowestCard = cards.stream().mapToDouble(Rect::bottom).max().orElse(this.rack.y());
        highestPdu = contents.stream().filter(child -> child.kind() == Kind.PDU).mapToDouble(pdu -> pdu.bounds().y()).min()
                .orElse(this.rack.bottom());
    }

    /// Returns the route to a supply of a card; empty if the PDU is not in this rack.
    ///
    /// @param shown  the box that shows the PDU: the rack, if the PDUs have no room
    /// @param supply from 0
    Optional<List<Point>> route(BoxId pdu, Placed shown, Rect card, int supply, int supplies) {
        int lane = lanes.indexOf(pdu);
        if (lane < 0) {
            return Optional.empty();
        }
        List<Point> route =
                new ArrayList<>(shown.kind() == Kind.PDU ? fromPdu(shown.bounds(), lane) : List.of(new Point(x(lane), rack.bottom())));
        double y = Math.floor(card.y() + Math.min(px(BRANCH_PITCH), card.height() / (supplies + 1)) * (supply + 1));
        // A card in a further column is reached below the cards, and then through the gap before its column.
        double x = cards.stream().filter(other -> other.right() <= card.x()).map(Rect::right).max(Double::compare)
                .map(neighbour -> card.x() - Math.min(card.x() - neighbour, px(PITCH * (lanes.size() + 1))) * share(lane)).orElse(x(lane));
        if (x != x(lane)) {
            extend(route, new Point(x(lane), foot(lane)));
            extend(route, new Point(x, foot(lane)));
        }
        extend(route, new Point(x, y));
        extend(route, new Point(card.x(), y));
        return Optional.of(route);
    }

    private List<Point> fromPdu(Rect pdu, int lane) {
        boolean isFirstInRow = contents.stream().map(Placed::bounds)
                .noneMatch(other -> other.right() <= pdu.x() && other.y() < pdu.centerY() && pdu.centerY() < other.bottom());
        double top = pdu.x() + Math.min(px(8), pdu.width() / 2);
        return isFirstInRow ? List.of(new Point(pdu.x(), pdu.centerY()), new Point(x(lane), pdu.centerY()))
                : List.of(new Point(top, pdu.y()), new Point(top, foot(lane)), new Point(x(lane), foot(lane)));
    }

    private static void extend(List<Point> route, Point next) {
        if (!route.getLast().equals(next)) {
            OrthogonalRouter.extend(route, next);
        }
    }

    /// At full detail, the outlets are written between the lanes and the cards.
    private double x(int lane) {
        double first = px(view.isFull() ? OUTLET : MARGIN);
        double room = Math.max(0, left - rack.x() - first - px(view.isFull() ? MARGIN : 2));
        return left - first - lane * Math.min(px(PITCH), room / Math.max(1, lanes.size() - 1));
    }

    /// The height of a lane between the cards and the PDUs.
    private double foot(int lane) {
        return lowestCard + Math.min(highestPdu - lowestCard, px(MOST_FOOT)) * share(lane);
    }

    private double share(int lane) {
        return (lane + 1.0) / (lanes.size() + 1);
    }

    private double px(double pixels) {
        return pixels * view.unit();
    }
}
