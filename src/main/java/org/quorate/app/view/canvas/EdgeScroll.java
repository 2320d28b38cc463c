package org.quorate.app.view.canvas;

import javafx.animation.AnimationTimer;
import org.jspecify.annotations.Nullable;
import org.quorate.app.view.canvas.gesture.Pointer;
import org.quorate.app.view.canvas.state.CanvasModel;

/// Moves the view on while something is dragged and held at an edge of the canvas: the nearer to it, the faster. A drag that begins at an
/// edge has to leave it first.
final class EdgeScroll extends AnimationTimer {

    private static final double MARGIN = 28;
    /// pixels in a frame, at the edge and beyond
    private static final double FASTEST = 16;

    private final CanvasModel model;
    private final Runnable moved;
    private @Nullable Pointer held;
    private boolean away;

    /// @param moved the pointer is now over another part of the drawing
    EdgeScroll(CanvasModel model, Runnable moved) {
        this.model = model;
        this.moved = moved;
    }

    void follow(Pointer pointer) {
        boolean atEdge = right(pointer) != 0 || down(pointer) != 0;
        away |= !atEdge;
        held = pointer;
        if (away && atEdge) {
            start();
        } else {
            stop();
        }
    }

    void leave() {
        stop();
        held = null;
        away = false;
    }

    private double right(Pointer pointer) {
        return speed(pointer.x(), model.viewport().width());
    }

    private double down(Pointer pointer) {
        return speed(pointer.y(), model.viewport().height());
    }

    private static double speed(double at, double size) {
        double beyond = at < MARGIN ? at - MARGIN : Math.max(0, at - (size - MARGIN));
        return Math.clamp(beyond / MARGIN, -1, 1) * FASTEST;
    }

    @Override
    public void handle(long now) {
        Pointer pointer = held;
        if (pointer != null) {
            model.look(model.viewport().panned(-right(pointer), -down(pointer)));
            moved.run();
        }
    }
}
