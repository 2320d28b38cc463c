package org.quorate.app.view.canvas.paint;

import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.shape.View;

/// Everything that the canvas depends on: it is painted anew only when one of these is another one.
///
/// @param scale device pixels per screen pixel
/// @param grid  whether the grid's dots are shown
record Frame(Drawing drawing, Viewport viewport, View view, LinkSet links, Colours colours, double scale, boolean grid) {

    /// Whether all links look the same, and all boxes but for their findings.
    boolean showsSame(Frame other) {
        return drawing.hasBoxesOf(other.drawing) && view.equals(other.view);
    }

    /// Whether the same shapes make the same pixels.
    boolean hasGroundOf(Frame other) {
        return viewport.equals(other.viewport) && colours == other.colours && scale == other.scale && grid == other.grid;
    }
}
