package org.quorate.app.view.canvas.paint;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javafx.scene.canvas.Canvas;
import org.jspecify.annotations.Nullable;
import org.quorate.app.view.canvas.state.SpatialIndex;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;

/// Paints the part of a drawing that is in view on the canvas. What a box looks like is asked once for each zoom and
/// kept, so that panning only paints.
public final class DrawingPainter {

    /// in screen pixels: how far marks may reach beyond the box that they belong to
    private static final double OUTREACH = 24;

    private final Canvas canvas;
    private final ShapePainter painter;
    private final GridDots dots = new GridDots();
    private final Map<BoxId, Look> looks = new HashMap<>();
    private SpatialIndex<Group> links = new SpatialIndex<>(List.of(), Group::bounds);
    private List<Link> lines = List.of();
    /// The area whose links are drawn. It grows beyond the view when panning begins.
    private Rect linked = new Rect(0, 0, 0, 0);
    private @Nullable Frame painted;
    /// what is on the canvas, in the order of painting
    private List<Group> shown = List.of();

    private record Look(Placed placed, List<Group> groups) {
    }

    public DrawingPainter(Canvas canvas, Colours colours) {
        this.canvas = canvas;
        this.painter = new ShapePainter(canvas.getGraphicsContext2D(), colours);
    }

    /// Paints what the canvas does not show already.
    public void paint(Drawing drawing, Viewport viewport, View view, LinkSet wanted, Colours colours, double scale, boolean grid) {
        Frame frame = new Frame(drawing, viewport, view, wanted, colours, scale, grid);
        if (frame.equals(painted)) {
            return;
        }
        if (painted == null || !painted.showsSame(frame)) {
            looks.clear();
        } else if (painted.drawing() != drawing) {
            Drawing before = painted.drawing();
            looks.values().removeIf(look -> !drawing.marksAlike(before, look.placed(), view));
        }
        boolean hasOtherLinks = painted == null || !painted.showsSame(frame) || !painted.links().equals(wanted);
        if (hasOtherLinks) {
            lines = drawing.lines(view, wanted);
        }
        Rect visible = viewport.visible().grown(OUTREACH / view.zoom());
        if (hasOtherLinks || !linked.contains(visible)) {
            linked = hasOtherLinks ? visible : visible.grown(Math.max(visible.width(), visible.height()));
            links = new SpatialIndex<>(drawing.links(view, wanted, lines, link -> link.bounds().overlaps(linked)), Group::bounds);
        }
        boolean staysInPlace = painted != null && painted.hasGroundOf(frame);
        painted = frame;
        paint(frame, staysInPlace);
    }

    /// The links that it has painted.
    public List<Link> lines() {
        return lines;
    }

    /// The chip that it has painted at a point of the screen.
    public Optional<Group> chipAt(double x, double y) {
        return Optional.ofNullable(painted).map(Frame::viewport)
                .flatMap(viewport -> links.at(viewport.worldX(x), viewport.worldY(y)).stream().filter(Group::isChip).findFirst());
    }

    private void paint(Frame frame, boolean staysInPlace) {
        Viewport viewport = frame.viewport();
        Map<Group.Layer, List<Group>> layers = new EnumMap<>(Group.Layer.class);
        Rect area = viewport.visible().grown(OUTREACH / viewport.zoom());
        Map<BoxId, List<Rect>> covers = new HashMap<>();
        painter.begin(viewport, frame.colours(), frame.scale());
        for (Placed placed : frame.drawing().scene().seen(frame.view()).in(area)) {
            List<Group> look = look(placed, frame);
            look.forEach(group -> add(group, layers));
            painter.cover(look.getFirst().shapes()).ifPresent(rect -> covers.computeIfAbsent(placed.parent(), _ -> new ArrayList<>()).add(rect));
        }
        links.in(area).forEach(group -> add(group, layers));
        List<Group> before = shown;
        shown = new ArrayList<>();
        layers.values().forEach(shown::addAll);
        if (staysInPlace) {
            Damage.between(before, shown, viewport).ifPresent(damage -> painter.within(damage.area(), () -> paint(frame, covers, damage::among)));
        } else {
            paint(frame, covers, UnaryOperator.identity());
        }
    }

    private void paint(Frame frame, Map<BoxId, List<Rect>> covers, UnaryOperator<List<Shape>> needed) {
        if (painter.background(Token.CANVAS, covers.getOrDefault(BoxId.ROOT, List.of())) && frame.grid()) {
            dots.paint(canvas.getGraphicsContext2D(), frame.viewport(), frame.colours().of(Token.GRID), frame.scale());
        }
        shown.forEach(group -> painter.paint(needed.apply(group.shapes()), covers.getOrDefault(group.id(), List.of())));
    }

    private List<Group> look(Placed placed, Frame frame) {
        return looks.computeIfAbsent(placed.id(), _ -> {
            Group box = frame.drawing().group(placed, frame.view());
            return new Look(placed, Stream.concat(Stream.of(box), frame.drawing().marks(placed, frame.view())).toList());
        }).groups();
    }

    private static void add(Group group, Map<Group.Layer, List<Group>> layers) {
        layers.computeIfAbsent(group.layer(), _ -> new ArrayList<>()).add(group);
    }
}
