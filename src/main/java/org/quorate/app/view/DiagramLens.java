package org.quorate.app.view;

import org.quorate.app.view.canvas.Lens;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.drawing.sketch.LaidOut;
import org.quorate.layout.Rect;

/// The zoom and the scroll position of a diagram. It never scrolls beyond the diagram.
public final class DiagramLens implements Lens {

    public static final double MARGIN = 12;
    /// Fit keeps the smallest text at this size, in pixels.
    private static final double LEAST_TEXT = 10;
    private static final double LEAST_ZOOM = 0.2;

    private final Runnable changed;
    private final boolean centred;
    private Viewport viewport = Viewport.of(1, 1);
    private Rect content = new Rect(0, 0, 0, 0);

    /// @param centred whether a diagram that is smaller than the view is in its middle, instead of at the top left
    DiagramLens(Runnable changed, boolean centred) {
        this.centred = centred;
        this.changed = changed;
    }

    @Override
    public Viewport viewport() {
        return viewport;
    }

    /// Returns the diagram's area with its margin.
    Rect content() {
        return content;
    }

    void update(Rect diagram, double width, double height) {
        content = new Rect(diagram.x() - MARGIN, diagram.y() - (diagram.y() < 0 ? 4 : MARGIN), diagram.width() + 2 * MARGIN,
                diagram.height() + 2 * MARGIN);
        viewport = limited(viewport.resized(width, height));
    }

    @Override
    public void look(Viewport next) {
        Viewport limited = limited(next.zoom() < LEAST_ZOOM ? viewport.zoomedTo(LEAST_ZOOM) : next);
        if (!limited.equals(viewport)) {
            viewport = limited;
            changed.run();
        }
    }

    private Viewport limited(Viewport wanted) {
        Rect visible = wanted.visible();
        return new Viewport(wanted.zoom(), limited(wanted.left(), content.x(), content.width() - visible.width()),
                limited(wanted.top(), content.y(), content.height() - visible.height()), wanted.width(), wanted.height());
    }

    private double limited(double position, double start, double range) {
        return range < 0 && centred ? start + Math.rint(range / 2) : Math.clamp(position, start, start + Math.max(0, range));
    }

    @Override
    public void fit() {
        fit(content);
    }

    void fit(Rect area) {
        double zoom = Math.clamp(Math.min(viewport.width() / area.width(), viewport.height() / area.height()),
                LEAST_TEXT / LaidOut.SMALLEST_TEXT, 1);
        look(new Viewport(zoom, area.x(), area.y(), viewport.width(), viewport.height()));
    }
}
