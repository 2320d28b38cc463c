package org.quorate.app.view.canvas.paint;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.layout.Region;
import javafx.scene.shape.Rectangle;
import org.jspecify.annotations.Nullable;
import org.quorate.app.view.canvas.state.SpatialIndex;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Shape;
import org.quorate.layout.BoxId;
import org.quorate.layout.Rect;

/// Shows a display list that is the same at every zoom. Panning moves the painted tiles, so a frame paints only the strips that
/// enter the view and the shapes that have changed.
///
/// Areas are in pixels of the window, counted from the origin of the world.
public final class ListCanvas extends Region {

    /// Areas begin and end at multiples of this step, which are whole device pixels at 125, 150 and 175 %.
    static final int STEP = 4;

    private final Tiles tiles = new Tiles();
    private final Rectangle clip = new Rectangle();
    private List<Group> groups = List.of();
    private SpatialIndex<Group> index = new SpatialIndex<>(groups, Group::bounds);
    private List<Shape> above = List.of();
    private @Nullable Look look;
    private Rect painted = new Rect(0, 0, 0, 0);

    /// The settings that affect every pixel.
    ///
    /// @param output device pixels per pixel of the window
    private record Look(double zoom, Colours colours, double output) {

        double pixels(double world) {
            return world * zoom;
        }

        Viewport showing(Rect area) {
            return new Viewport(zoom, area.x() / pixels(1), area.y() / pixels(1), area.width(), area.height());
        }
    }

    public ListCanvas() {
        setManaged(false);
        setMouseTransparent(true);
        setClip(clip);
        getChildren().add(tiles.node());
    }

    /// Takes the size of a viewport and shows its part of a list. A call that changes nothing paints nothing.
    ///
    /// @param list      compared by identity first, so pass the same instance while the drawing is unchanged
    /// @param feedback  shapes that are painted last, such as the line of a drag
    public void paint(List<Group> list, List<Shape> feedback, Viewport viewport, Colours colours) {
        double output = getScene() == null || getScene().getWindow() == null ? 1 : getScene().getWindow().getRenderScaleX();
        Look next = new Look(viewport.zoom(), colours, output);
        double left = Math.rint(next.pixels(viewport.left()) * output) / output;
        double top = Math.rint(next.pixels(viewport.top()) * output) / output;
        Rect area = aligned(new Rect(left, top, viewport.width(), viewport.height()));
        List<Rect> stale = new ArrayList<>(Uncovered.parts(area, next.equals(look) ? List.of(painted) : List.of()));
        if (!list.equals(groups) || !feedback.equals(above)) {
            Viewport all = next.showing(area);
            List<Group> before = layers(all);
            index = list.equals(groups) ? index : new SpatialIndex<>(list, Group::bounds);
            above = feedback;
            Damage.between(before, layers(all), all).filter(_ -> next.equals(look)).map(Damage::area)
                    .ifPresent(part -> stale.add(aligned(new Rect(area.x() + part.x(), area.y() + part.y(),
                            part.width(), part.height()))));
        }
        groups = list;
        look = next;
        painted = area;
        resize(viewport.width(), viewport.height());
        clip.setWidth(viewport.width());
        clip.setHeight(viewport.height());
        tiles.show(area, left, top);
        double scale = Math.rint(output * STEP) / STEP;
        stale.forEach(part -> tiles.paint(part,
                (painter, piece) -> painter.paint(seen(next.showing(piece)), above, next.showing(piece), colours, scale)));
    }

    /// Lines of a fixed width in pixels reach a little beyond the bounds of their group.
    private List<Group> seen(Viewport viewport) {
        return index.in(viewport.visible().grown(STEP / viewport.zoom()));
    }

    private List<Group> layers(Viewport viewport) {
        return Stream.concat(seen(viewport).stream(), Stream.of(new Group(BoxId.ROOT, "", Group.Layer.MARKS, viewport.visible(), above)))
                .toList();
    }

    private static Rect aligned(Rect area) {
        double x = Math.floor(area.x() / STEP) * STEP;
        double y = Math.floor(area.y() / STEP) * STEP;
        return new Rect(x, y, Math.ceil(area.right() / STEP) * STEP - x, Math.ceil(area.bottom() / STEP) * STEP - y);
    }
}
