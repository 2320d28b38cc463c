package org.quorate.drawing.look;

import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.state.Standings;
import org.quorate.layout.Box;
import org.quorate.layout.Placed;

/// Marks promoted instances with a crown.
public final class Crowns {

    private final Scene scene;
    private final Standings now;

    public Crowns(Scene scene, Standings now) {
        this.scene = scene;
        this.now = now;
    }

    /// Whether a box is a promoted instance, or hides one at this zoom.
    boolean isOn(Placed placed, View view) {
        return placed.box().all().anyMatch(this::isPromoted) && scene.seen(view).children(placed).isEmpty();
    }

    /// In a what-if, a box that had no room on its new node has no crown on the old one.
    private boolean isPromoted(Box box) {
        return box.kind() == Box.Kind.SERVICE && scene.arrangement().isPromoted(box.id())
                && now.of(box.id()).filter(standing -> standing.state().isOut()).isEmpty();
    }

    public static void draw(double x, double y, double size, Pen pen) {
        pen.fill(x, y, size, size, Token.MEMBER);
        pen.icon(x + 1, y + 1, size - 2, Icon.PROMOTED, Token.HOST);
    }
}
