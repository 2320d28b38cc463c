package org.quorate.app.view;

import java.util.List;
import java.util.Optional;
import org.quorate.app.view.canvas.Lens;
import org.quorate.app.view.canvas.state.Framing;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.drawing.sketch.LaidOut;
import org.quorate.layout.Rect;

/// The zoom and the scroll position of a diagram. It never scrolls beyond the diagram.
public final class DiagramLens implements Lens {

    public static final double MARGIN = 12;
    /// Fit keeps the smallest text at this size, in pixels.
    private static final double LEAST_TEXT = 10;
    /// The same, if only that keeps the row labels in view together with the first landmark.
    private static final double LEAST_TEXT_WITH_LABELS = 9;
    private static final double LEAST_ZOOM = 0.2;

    private final Runnable changed;
    private final boolean centred;
    private final Framing framing;
    private Rect content = new Rect(0, 0, 0, 0);
    private List<Rect> landmarks = List.of();

    /// @param centred whether a diagram that is smaller than the view is in its middle, instead of at the top left
    DiagramLens(Runnable changed, boolean centred) {
        this.centred = centred;
        this.changed = changed;
        framing = new Framing(this::content, this::fittingWhole, _ -> changed.run());
    }

    @Override
    public Viewport viewport() {
        return framing.viewport();
    }

    /// Returns the diagram's area with its margin.
    Rect content() {
        return content;
    }

    /// @param isHeld whether a drag is under way
    void update(Optional<? extends LaidOut> shown, double width, double height, boolean isHeld) {
        Rect diagram = shown.map(LaidOut::bounds).orElse(new Rect(0, 0, 0, 0));
        landmarks = shown.map(LaidOut::landmarks).orElse(List.of());
        Rect before = content;
        content = new Rect(diagram.x() - MARGIN, diagram.y() - (diagram.y() < 0 ? 4 : MARGIN), diagram.width() + 2 * MARGIN,
                diagram.height() + 2 * MARGIN);
        if (!content.equals(before)) {
            framing.replaced();
        }
        framing.hold(isHeld);
        framing.update(width, height);
        framing.move(limited(viewport()));
    }

    @Override
    public void look(Viewport next) {
        framing.look(limited(next.zoom() < LEAST_ZOOM ? viewport().zoomedTo(LEAST_ZOOM) : next));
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
        framing.fit();
        changed.run();
    }

    @Override
    public boolean isFitted() {
        return framing.isFitted();
    }

    void fit(Rect area) {
        framing.look(fitting(viewport(), area));
    }

    private Viewport fittingWhole(Viewport viewport, Rect all) {
        Viewport fitted = fitting(viewport, all);
        if (!landmarks.isEmpty()) {
            fitted = around(landmarks.getFirst(), fitted);
        }
        for (Rect area : landmarks.reversed()) {
            fitted = fitted.revealing(area);
        }
        return limited(fitted);
    }

    /// Shows a landmark together with the row labels at the left edge, or else in the middle.
    private Viewport around(Rect landmark, Viewport fitted) {
        double zoom = Math.min(fitted.zoom(), (fitted.width() - MARGIN) / (landmark.right() - content.x()));
        if (zoom < LEAST_TEXT_WITH_LABELS / LaidOut.SMALLEST_TEXT) {
            return fitted.centred(landmark.centerX(), landmark.centerY());
        }
        return new Viewport(zoom, content.x(), landmark.centerY() - fitted.height() / 2 / zoom, fitted.width(), fitted.height());
    }

    private Viewport fitting(Viewport viewport, Rect area) {
        double zoom = Math.clamp(Math.min(viewport.width() / area.width(), viewport.height() / area.height()),
                LEAST_TEXT / LaidOut.SMALLEST_TEXT, 1);
        return limited(new Viewport(zoom, area.x(), area.y(), viewport.width(), viewport.height()));
    }
}
