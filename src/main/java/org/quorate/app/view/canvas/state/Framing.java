package org.quorate.app.view.canvas.state;

import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.layout.Rect;

/// Holds the viewport of a diagram, and keeps a fitted diagram in view until the user zooms or pans.
///
/// Another screen size fits the diagram again. An edit moves it only if a part would be out of view.
public final class Framing {

    private static final int MOST_REFITS = 6;

    private final Supplier<Rect> area;
    private final Supplier<Rect> drawn;
    private final BiFunction<Viewport, Rect, Viewport> fitting;
    private final Consumer<Viewport> moved;
    private Viewport viewport = Viewport.of(1, 1);
    private boolean fitted;
    /// The area of the last fit. After an edit it differs from the present one, and the diagram is no longer centred.
    private @Nullable Rect fittedArea;
    private boolean held;
    private boolean needsFit;
    private boolean mayHaveGrown;

    /// @param area    supplies the bounds of the diagram
    /// @param fitting returns the viewport of the same size that shows an area
    /// @param moved   receives each new viewport
    public Framing(Supplier<Rect> area, BiFunction<Viewport, Rect, Viewport> fitting, Consumer<Viewport> moved) {
        this(area, area, fitting, moved);
    }

    /// @param drawn supplies the bounds at the present zoom, for a diagram whose layout depends on the zoom
    public Framing(Supplier<Rect> area, Supplier<Rect> drawn, BiFunction<Viewport, Rect, Viewport> fitting, Consumer<Viewport> moved) {
        this.area = area;
        this.drawn = drawn;
        this.fitting = fitting;
        this.moved = moved;
    }

    /// Returns a viewport that shows a whole diagram. An overview and its notes can outgrow the layout, so the first fit can be too close.
    ///
    /// @param showing returns the viewport for an area
    /// @param drawn   returns the bounds of the diagram in a viewport
    public static Viewport fitting(Rect layout, Function<Rect, Viewport> showing, Function<Viewport, Rect> drawn) {
        Rect all = layout;
        Viewport fitted = showing.apply(all);
        for (int i = 0; i < MOST_REFITS && all.width() > 0; i++) {
            Rect bounds = drawn.apply(fitted);
            if (fitted.visible().contains(bounds)) {
                break;
            }
            all = all.union(bounds);
            fitted = showing.apply(all);
        }
        return fitted;
    }

    public Viewport viewport() {
        return viewport;
    }

    public boolean isFitted() {
        return fitted;
    }

    /// Zooms or pans for the user, which ends the fit.
    public void look(Viewport next) {
        fitted = fitted && next.equals(viewport);
        move(next);
    }

    /// Moves the view without ending the fit.
    public void move(Viewport next) {
        if (!next.equals(viewport)) {
            viewport = next;
            moved.accept(next);
        }
    }

    public void fit() {
        Rect all = area.get();
        fitted = true;
        fittedArea = all;
        move(fitting.apply(viewport, all));
    }

    /// Keeps the diagram in view from now on, and moves it only as far as that requires.
    public void keepInView() {
        fitted = true;
        Rect all = drawn.get();
        if (all.width() == 0 || viewport.visible().contains(all)) {
            return;
        }
        Viewport shifted = viewport.revealing(all);
        if (fitting.apply(viewport, area.get()).zoom() >= viewport.zoom() && shifted.visible().contains(all)) {
            move(shifted);
        } else {
            fit();
        }
    }

    /// Notes an edit for the next [#update].
    public void edited() {
        mayHaveGrown = true;
    }

    /// Notes that the diagram shows something else, such as an overlay, so that the next [#update] fits it again.
    public void replaced() {
        needsFit = true;
    }

    /// While it is held, the diagram stays under the pointer. The first [#update] afterwards catches up.
    public void hold(boolean on) {
        held = on;
    }

    /// Takes the size of the screen, and follows the changes since the last call.
    public void update(double width, double height) {
        needsFit |= width != viewport.width() || height != viewport.height();
        move(viewport.resized(width, height));
        if (held) {
            return;
        }
        if (fitted && needsFit && isWorthFitting()) {
            fit();
        } else if (fitted && (needsFit || mayHaveGrown)) {
            keepInView();
        }
        needsFit = false;
        mayHaveGrown = false;
    }

    /// An edited diagram stays where the user left it, unless a fit would change its size.
    private boolean isWorthFitting() {
        Rect all = area.get();
        return all.equals(fittedArea) || fitting.apply(viewport, all).zoom() != viewport.zoom();
    }
}
