package org.quorate.app.canvas.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.layout.Box;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;

/// The handles of the one selected element: at its corners, to resize what has a free size, and at the middles of its edges,
/// to draw links from. Something small has them only at its corners.
public final class Handles {

    private static final double GAP_PX = 4;
    /// from afar things stand so close that a frame further out would lie on their neighbours' names
    private static final double GAP_FROM_AFAR_PX = 1;
    private static final double AFAR = 0.5;
    private static final double SMALL_PX = 60;

    private Handles() {
    }

    /// What a handle is for.
    public enum Use {
        /// a sign of selection only
        CORNER(8), RESIZE(8), LINK(10);

        private final double px;

        Use(double px) {
            this.px = px;
        }
    }

    /// @param across -1 the left edge, 0 the middle, 1 the right edge
    /// @param down   -1 the upper edge, 0 the middle, 1 the lower edge
    /// @param bounds of the element, in world units
    public record Handle(Use use, int across, int down, Rect bounds) {

        /// Where it is on the screen.
        public Rect square(Viewport viewport) {
            Rect frame = viewport.screen(bounds).grown(gap(viewport));
            double x = frame.centerX() + across * frame.width() / 2;
            // from afar a name stands right above
            double inward = use == Use.CORNER && viewport.zoom() < AFAR ? use.px / 2 : 0;
            double y = frame.centerY() + down * (frame.height() / 2 - inward);
            return new Rect(Math.round(x - use.px / 2), Math.round(y - use.px / 2), use.px, use.px);
        }
    }

    /// From an element to the frame that says it is selected, on the screen.
    public static double gap(Viewport viewport) {
        return viewport.zoom() < AFAR ? GAP_FROM_AFAR_PX : GAP_PX;
    }

    /// Those of the selected element; none where several are selected or it is not in the picture.
    public static List<Handle> of(CanvasModel model) {
        if (model.selection().ids().size() != 1) {
            return List.of();
        }
        Optional<Placed> placed = model.selection().primary().flatMap(model.seen()::show);
        return placed.map(box -> around(box, model.viewport())).orElse(List.of());
    }

    private static List<Handle> around(Placed placed, Viewport viewport) {
        boolean resizable = (placed.kind() == Box.Kind.RACK || placed.kind() == Box.Kind.SITE) && !placed.isClosed();
        List<Handle> handles = new ArrayList<>();
        for (int across = -1; across <= 1; across += 2) {
            for (int down = -1; down <= 1; down += 2) {
                handles.add(new Handle(resizable ? Use.RESIZE : Use.CORNER, across, down, placed.bounds()));
            }
        }
        if (Math.max(placed.bounds().width(), placed.bounds().height()) * viewport.zoom() < SMALL_PX) {
            return handles;
        }
        handles.add(new Handle(Use.LINK, -1, 0, placed.bounds()));
        handles.add(new Handle(Use.LINK, 1, 0, placed.bounds()));
        handles.add(new Handle(Use.LINK, 0, -1, placed.bounds()));
        handles.add(new Handle(Use.LINK, 0, 1, placed.bounds()));
        return handles;
    }

    /// The handle at a point of the screen that does something.
    public static Optional<Handle> at(CanvasModel model, double x, double y) {
        return of(model).stream().filter(handle -> handle.use() != Use.CORNER && handle.square(model.viewport()).grown(2).contains(x, y)).findFirst();
    }
}
