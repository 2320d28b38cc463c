package org.quorate.app.view.canvas;

import javafx.animation.AnimationTimer;
import org.quorate.app.view.canvas.gesture.EdgePull;
import org.quorate.app.view.canvas.gesture.Pointer;
import org.quorate.app.view.canvas.state.CanvasModel;

/// Moves the view on while something is dragged and held at an edge of the canvas: the nearer to it, the faster. A drag that begins at an
/// edge has to leave it first, and one that only passes an edge moves nothing.
final class EdgeScroll extends AnimationTimer {

    private static final long DELAY_MILLIS = 250;
    /// pixels in a frame, at the edge and beyond
    private static final double FASTEST = 16;

    private final CanvasModel model;
    private final Runnable moved;
    private EdgePull pull = EdgePull.NONE;
    private long pulledSince;
    private boolean away;

    /// @param moved the pointer is now over another part of the drawing
    EdgeScroll(CanvasModel model, Runnable moved) {
        this.model = model;
        this.moved = moved;
    }

    void follow(Pointer pointer) {
        if (!pull.moves()) {
            pulledSince = pointer.millis();
        }
        pull = EdgePull.at(model, pointer);
        away |= !pull.moves();
        if (away && pull.moves()) {
            start();
        } else {
            stop();
        }
    }

    void leave() {
        stop();
        pull = EdgePull.NONE;
        away = false;
    }

    @Override
    public void handle(long now) {
        if (System.nanoTime() / 1_000_000 - pulledSince >= DELAY_MILLIS) {
            model.look(model.viewport().panned(-pull.right() * FASTEST, -pull.down() * FASTEST));
            moved.run();
        }
    }
}
