package org.quorate.drawing.cluster;

import java.util.List;
import org.quorate.analysis.nodes.Node;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Ink;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.sketch.Sketch;
import org.quorate.drawing.state.LevelMark;
import org.quorate.drawing.state.Shield;
import org.quorate.layout.Rect;
import org.quorate.layout.cluster.NodeActivity;
import org.quorate.model.Diagram.Point;

/// Draws the small signs that boxes and the legend share.
final class NodeSigns {

    static final double CHIP = 16;
    private static final double MARK = 10;
    private static final int HATCH = 9;

    private NodeSigns() {
    }

    static Token ink(Node.Kind kind) {
        return switch (kind) {
            case CLUSTER -> Token.MEMBER;
            case REMOTE -> Token.REMOTE;
            case GUEST -> Token.GUEST;
        };
    }

    static Token ink(NodeActivity activity) {
        if (activity == NodeActivity.DISABLED) {
            return Token.MUTED;
        }
        if (activity.hasMoved()) {
            return Token.RECOVER;
        }
        return activity.isFailed() || activity == NodeActivity.SERVICE_DOWN || activity == NodeActivity.STOPPED ? Token.ERROR
                : Token.WARNING;
    }

    static Icon icon(NodeActivity activity) {
        return switch (activity) {
            case DISABLED -> Icon.STOPPED;
            case NORMAL -> Icon.OK;
            case STANDBY, MAINTENANCE -> Icon.PAUSED;
            case DOWN, UNREACHABLE, SERVICE_DOWN, UNCLEAN -> Icon.FAILED;
            case FENCING, FENCED -> Icon.FENCED;
            case NOT_FENCED -> Icon.REFUSED;
            case DISCONNECTED -> Icon.DISCONNECTED;
            case WAITING, OFFLINE, STOPPED -> Icon.STOPPED;
            case STARTING, PENDING -> Icon.UNDER_WAY;
            case ARRIVED, RECONNECTED, LEFT -> Icon.MOVED;
        };
    }

    static void selection(Sketch sketch, Rect box) {
        sketch.card(box.grown(4), 6, Token.HOST, Token.ACCENT, 2);
    }

    static void bar(Sketch sketch, Rect box, Ink ink) {
        sketch.add(new Shape.Fill(new Rect(box.x(), box.y() + 1, 3, box.height() - 2), ink));
    }

    static void hatch(Sketch sketch, Rect box) {
        Rect area = box.grown(-2);
        for (int offset = HATCH; offset < area.width() + area.height(); offset += HATCH) {
            double down = Math.min(offset, area.height());
            double across = Math.min(offset, area.width());
            sketch.add(new Shape.Polyline(List.of(new Point(area.x() + offset - down, area.y() + down),
                    new Point(area.x() + across, area.y() + offset - across)), Ink.faded(Token.ERROR, Token.HOST, 0.3), 1,
                    Shape.Dash.SOLID));
        }
    }

    /// Returns where the badge begins.
    static double votes(Sketch sketch, double right, double top, String votes, Token ground) {
        double left = right - width(votes);
        chip(sketch, left, top, votes, ground, ground, Token.HOST);
        return left;
    }

    static double width(String text) {
        return Math.max(CHIP, Math.ceil(Sketch.width(text, Sketch.SMALL)) + 8);
    }

    static void chip(Sketch sketch, double left, double top, String text, Ink ground, Ink border, Ink ink) {
        Rect chip = new Rect(left, top, width(text), CHIP);
        sketch.card(chip, 3, ground, border, border.equals(ground) ? 0 : 1);
        sketch.text(chip.centerX() - Sketch.width(text, Sketch.SMALL) / 2, top + 12, text, Sketch.SMALL, ink, chip.right());
    }

    /// The icon lies on the chip's upper right corner, so that the chip keeps its width.
    private static void marked(Sketch sketch, double left, double top, String text, LevelMark mark) {
        chip(sketch, left, top, text, mark.ground, mark.ink, mark.ink);
        Rect corner = new Rect(left + width(text) - MARK + 5, top - 5, MARK, MARK);
        sketch.card(corner, MARK / 2, Token.HOST, Token.HOST, 0);
        sketch.icon(corner.x(), corner.y(), MARK, mark.icon, mark.ink);
    }

    static void level(Sketch sketch, double left, double top, String text, Shield.Mark mark) {
        switch (mark) {
            case PLAIN -> chip(sketch, left, top, text, Token.RACK, Token.RACK, Token.FENCE);
            case OPEN -> marked(sketch, left, top, text, LevelMark.OPEN);
            case BROKEN -> marked(sketch, left, top, text, LevelMark.BROKEN);
            case TRYING -> chip(sketch, left, top, text, Token.ACCENT, Token.ACCENT, Token.ACCENT_INK);
            case SUCCEEDED -> chip(sketch, left, top, text, Token.OK, Token.OK, Token.HOST);
            case FAILED -> {
                chip(sketch, left, top, text, Token.ERROR_SOFT, Token.ERROR, Token.ERROR);
                sketch.add(new Shape.Polyline(List.of(new Point(left + 1, top + CHIP - 1), new Point(left + width(text) - 1, top + 1)),
                        Token.ERROR, 1, Shape.Dash.SOLID));
            }
        }
    }
}
