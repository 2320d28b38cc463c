package org.quorate.app.view.canvas;

import org.quorate.app.view.canvas.state.Viewport;

/// A drawing that can be looked at from nearer and farther: what the zoom commands work on.
public interface Lens {

    Viewport viewport();

    void look(Viewport next);

    /// Shows everything, and keeps it in view until the user zooms or pans.
    void fit();

    boolean isFitted();

    /// Zooms around the middle.
    default void zoomTo(double zoom) {
        look(viewport().zoomedTo(zoom));
    }

    /// Zooms in or out by one step.
    default void step(boolean larger) {
        zoomTo(viewport().step(larger));
    }
}
