package org.quorate.app.view.canvas;

import org.quorate.app.view.canvas.state.Viewport;

/// A drawing that can be looked at from nearer and farther: what the zoom commands work on.
public interface Lens {

    Viewport viewport();

    void look(Viewport next);

    /// Shows everything.
    void fit();
}
