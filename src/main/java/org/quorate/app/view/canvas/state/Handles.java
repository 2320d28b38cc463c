package org.quorate.app.view.canvas.state;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.layout.Box;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.ElementId;

/// The handles on the canvas: at the corners of the selected site, rack or note to resize it, and at the edges of the object under the
/// pointer to draw lines. The upper right corner is left to the badge, and an edge with ports or a trunk has no handle.
public final class Handles {

    private static final double GAP_PX = 4;
    /// from afar things stand so close that a frame further out would lie on their neighbours' names
    private static final double GAP_FROM_AFAR_PX = 1;
    private static final double AFAR = 0.5;
    private static final double SMALL_PX = 60;
    /// How far a port reaches beyond its card, in world units.
    private static final double PORT = 3.5;
    private static final Set<Box.Kind> RESIZABLE = EnumSet.of(Box.Kind.SITE, Box.Kind.RACK, Box.Kind.NOTE);
    private static final Set<Box.Kind> WITHOUT_LINES = EnumSet.of(Box.Kind.RACK, Box.Kind.SITE_LINK, Box.Kind.NETWORK, Box.Kind.NOTE);

    private Handles() {
    }

    /// What a handle is for.
    public enum Use {
        RESIZE(8), LINK(12);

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
            Rect frame = viewport.screen(bounds).grown(use == Use.LINK ? GAP_PX : gap(viewport));
            double x = frame.centerX() + across * frame.width() / 2;
            double y = frame.centerY() + down * frame.height() / 2;
            return new Rect(Math.round(x - use.px / 2), Math.round(y - use.px / 2), use.px, use.px);
        }
    }

    /// From an element to the frame that says it is selected, on the screen.
    public static double gap(Viewport viewport) {
        return viewport.zoom() < AFAR ? GAP_FROM_AFAR_PX : GAP_PX;
    }

    /// Returns the selection frame of a box on the screen. It passes outside the ports.
    public static Rect frame(Placed placed, Viewport viewport) {
        Rect frame = viewport.screen(placed.bounds()).grown(gap(viewport));
        double ports = placed.box().cabling().ports().isEmpty() ? 0 : PORT * viewport.zoom();
        return new Rect(frame.x(), frame.y(), frame.width() + ports, frame.height());
    }

    public static List<Handle> of(CanvasModel model) {
        List<Handle> handles = new ArrayList<>();
        if (model.selection().ids().size() == 1 && model.links().selected().isEmpty()) {
            model.selection().primary().flatMap(model.seen()::show).ifPresent(placed -> handles.addAll(corners(placed)));
        }
        if (model.probe().isEmpty()) {
            model.hovered().flatMap(model.seen()::show).ifPresent(placed -> handles.addAll(edges(placed, model.viewport())));
        }
        handles.removeIf(handle -> handle.use() == Use.LINK && coversEnd(handle, model));
        return handles;
    }

    /// The ends of uplinks and site links can be dragged themselves.
    private static boolean coversEnd(Handle handle, CanvasModel model) {
        Viewport viewport = model.viewport();
        Rect area = handle.square(viewport).grown(GAP_PX);
        return model.links().drawn().stream().filter(link -> link.kind() == LinkKind.UPLINK || link.kind() == LinkKind.SITES)
                .flatMap(link -> LinkHandle.of(link).stream())
                .anyMatch(end -> area.contains(viewport.screenX(end.place().x()), viewport.screenY(end.place().y())));
    }

    private static List<Handle> corners(Placed placed) {
        Rect box = placed.bounds();
        return !RESIZABLE.contains(placed.kind()) || placed.isClosed() ? List.of()
                : List.of(new Handle(Use.RESIZE, -1, -1, box), new Handle(Use.RESIZE, -1, 1, box), new Handle(Use.RESIZE, 1, 1, box));
    }

    private static List<Handle> edges(Placed placed, Viewport viewport) {
        Rect box = placed.bounds();
        boolean isSwitch = placed.kind() == Box.Kind.SWITCH;
        double least = isSwitch ? SMALL_PX / 2 : SMALL_PX;
        if (WITHOUT_LINES.contains(placed.kind()) || Math.max(box.width(), box.height()) * viewport.zoom() < least) {
            return List.of();
        }
        List<Handle> handles = new ArrayList<>(List.of(new Handle(Use.LINK, -1, 0, box), new Handle(Use.LINK, 0, -1, box)));
        if (placed.box().cabling().ports().isEmpty()) {
            handles.add(new Handle(Use.LINK, 1, 0, box));
        }
        if (!isSwitch) {
            handles.add(new Handle(Use.LINK, 0, 1, box));
        }
        return handles;
    }

    /// The handle at a point of the screen.
    public static Optional<Handle> at(CanvasModel model, double x, double y) {
        return of(model).stream().filter(handle -> handle.square(model.viewport()).grown(2).contains(x, y)).findFirst();
    }

    /// Returns the object to which a handle belongs.
    public static Optional<ElementId> owner(CanvasModel model, Handle handle) {
        return handle.use() == Use.LINK ? model.hovered() : model.selection().primary();
    }
}
