package org.quorate.app.view.canvas.gesture;

import java.util.Optional;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;

/// How strongly a drag near an edge of the canvas pulls the view on, from -1 to 1.
///
/// A pointer that aims at something in view does not pull: on a header, or on a box that ends before that edge.
public record EdgePull(double right, double down) {

    public static final EdgePull NONE = new EdgePull(0, 0);
    /// In pixels.
    private static final double MARGIN = 28;

    public static EdgePull at(CanvasModel model, Pointer pointer) {
        Viewport viewport = model.viewport();
        EdgePull pull = new EdgePull(strength(pointer.x(), viewport.width()), strength(pointer.y(), viewport.height()));
        double x = viewport.worldX(pointer.x());
        double y = viewport.worldY(pointer.y());
        Optional<Placed> under = model.hit(pointer.x(), pointer.y()).stream().findFirst();
        if (under.isEmpty() || !viewport.visible().contains(x, y)) {
            return pull;
        }
        boolean isPlace = under.get().kind() == Kind.SITE || under.get().kind() == Kind.RACK;
        if (isPlace && model.drawn().header(under.get()).contains(x, y)) {
            return NONE;
        }
        Rect box = viewport.screen(under.get().bounds());
        boolean continuesAcross = pull.right < 0 ? box.x() < 0 : box.right() > viewport.width();
        boolean continuesDown = pull.down < 0 ? box.y() < 0 : box.bottom() > viewport.height();
        return new EdgePull(continuesAcross ? pull.right : 0, continuesDown ? pull.down : 0);
    }

    private static double strength(double at, double size) {
        double beyond = at < MARGIN ? at - MARGIN : Math.max(0, at - (size - MARGIN));
        return Math.clamp(beyond / MARGIN, -1, 1);
    }

    public boolean moves() {
        return right != 0 || down != 0;
    }
}
