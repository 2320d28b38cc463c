package org.quorate.app.view.canvas.paint;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javafx.scene.Node;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Feedback;
import org.quorate.app.view.canvas.state.Handles;
import org.quorate.app.view.canvas.state.LinkHandle;
import org.quorate.app.view.canvas.state.LitPaths;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.look.SearchMark;
import org.quorate.drawing.scene.LineParts;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.Statement;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.Ink;
import org.quorate.drawing.shape.Palette;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;
import org.quorate.model.Network;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;

/// Shows the signs of interaction over the drawing: hover, selection, focus, and what a gesture shows. A drag changes only this.
public final class OverlayPainter {

    private static final double FOCUS_GAP = 3;
    private static final int MOST_FRAMES = 400;
    /// The soft edge of a selection frame, which tells it from the outline of a blue card. In pixels.
    private static final double GLOW = 3;

    private final Marks below = new Marks();
    private final Marks above = new Marks();
    private final DragImage image;
    private Marks marks = below;
    private Viewport viewport = Viewport.of(1, 1);
    private Colours colours;
    private double scale = 1;
    private List<Object> litFor = List.of();
    private LitPaths lit = LitPaths.NONE;

    public OverlayPainter(Colours colours) {
        this.colours = colours;
        this.image = new DragImage(colours);
    }

    /// To be put over the drawing, in this order.
    public List<Node> nodes() {
        return List.of(below, image, above);
    }

    /// @param focused whether the keyboard is the canvas'
    public void paint(CanvasModel model, Drawing drawing, Colours theme, double deviceScale, boolean focused) {
        viewport = model.viewport();
        colours = theme;
        scale = deviceScale;
        Feedback feedback = model.feedback();
        begin(below);
        feedback.target().ifPresent(this::target);
        below.end();
        image.show(model, drawing, colours, scale);
        begin(above);
        dragged(model);
        model.hovered().filter(id -> !model.selection().contains(id)).stream().flatMap(id -> model.seen().instances(id).stream()).map(Placed::bounds)
                .forEach(bounds -> frame(screen(bounds).grown(1), Token.ACCENT, 1));
        sought(model);
        if (feedback == Feedback.NONE || model.probe().isPresent()) {
            light(model, litPaths(model, drawing));
        }
        model.links().pointed().ifPresent(link -> pointed(link, model.probe().isEmpty()));
        model.links().shown().ifPresentOrElse(link -> selected(link, model.links().held()), () -> selection(model, drawing, focused));
        if (feedback == Feedback.NONE) {
            Handles.of(model).forEach(this::handle);
        }
        feedback.room().forEach(place -> dashed(screen(place)));
        feedback.band().ifPresent(this::band);
        feedback.resized().ifPresent(bounds -> frame(screen(bounds), Token.ACCENT, 2));
        feedback.guides().forEach(this::guide);
        feedback.link().ifPresent(this::link);
        above.end();
    }

    private void begin(Marks started) {
        marks = started;
        marks.begin();
    }

    private Rect screen(Rect world) {
        return snapped(viewport.screen(world));
    }

    private Rect snapped(Rect rect) {
        double x = snap(rect.x());
        double y = snap(rect.y());
        return new Rect(x, y, snap(rect.right()) - x, snap(rect.bottom()) - y);
    }

    private double snap(double position) {
        return Math.round(position * scale) / scale;
    }

    private void target(Feedback.Target target) {
        target.area().map(this::screen).ifPresent(area -> {
            if (target.legal()) {
                marks.fill(area, colours.of(Token.ACCENT), 0.12);
            }
            frame(area, target.legal() ? Token.ACCENT : Token.ERROR, 3);
        });
    }

    private void dragged(CanvasModel model) {
        Feedback feedback = model.feedback();
        feedback.dragged().stream().flatMap(id -> model.seen().find(id).stream())
                .forEach(root -> frame(screen(root.bounds().moved(feedback.dx(), feedback.dy())).grown(Handles.gap(model.viewport())), Token.ACCENT, 2));
    }

    private void selection(CanvasModel model, Drawing drawing, boolean focused) {
        ZoomedArrangement seen = model.seen();
        double px = colours.palette() == Palette.HIGH_CONTRAST ? 3 : 2;
        model.links().ofSelection().forEach(link -> line(link, Token.ACCENT, 3));
        cablesOfNetworks(model);
        for (ElementId id : model.selection().ids()) {
            for (Placed placed : seen.instances(id)) {
                if (placed.bounds().overlaps(viewport.visible())) {
                    selectionFrame(snapped(Handles.frame(placed, viewport)), drawing.badgeArea(placed, model.view()).map(this::screen), px);
                }
            }
        }
        if (focused) {
            model.selection().primary().flatMap(seen::show)
                    .ifPresent(placed -> dashed(snapped(Handles.frame(placed, viewport)).grown(FOCUS_GAP)));
        }
    }

    /// Highlights the cables of the selected networks in view.
    private void cablesOfNetworks(CanvasModel model) {
        Set<BoxId> networks = model.selection().elements().stream().filter(Network.class::isInstance).map(network -> BoxId.of(network.id()))
                .collect(Collectors.toSet());
        if (networks.isEmpty()) {
            return;
        }
        model.links().drawn().stream()
                .filter(link -> link.states() instanceof Statement.Cable && !Collections.disjoint(link.ends(), networks))
                .flatMap(link -> link.segments().stream()).filter(segment -> segment.grown(1).overlaps(viewport.visible())).limit(MOST_FRAMES)
                .forEach(segment -> marks.fill(screen(segment).grown(Math.min(5, 6 * viewport.zoom())), colours.of(Token.ACCENT), 0.25));
    }

    /// The frame stays open at a badge on its upper right corner.
    private void selectionFrame(Rect rect, Optional<Rect> badge, double px) {
        Optional<Rect> corner = badge.filter(area -> area.y() < rect.y() + px).map(area -> area.grown(2));
        double right = corner.map(Rect::x).orElse(rect.right());
        double top = corner.map(Rect::bottom).orElse(rect.y());
        fill(new Rect(rect.x(), rect.y(), right - rect.x(), px), Token.ACCENT);
        fill(new Rect(rect.x(), rect.bottom() - px, rect.width(), px), Token.ACCENT);
        fill(new Rect(rect.x(), rect.y(), px, rect.height()), Token.ACCENT);
        fill(new Rect(rect.right() - px, top, px, rect.bottom() - top), Token.ACCENT);
        glow(new Rect(rect.x() - GLOW, rect.y() - GLOW, right - rect.x() + GLOW, GLOW));
        glow(new Rect(rect.x() - GLOW, rect.bottom(), rect.width() + GLOW, GLOW));
        glow(new Rect(rect.x() - GLOW, rect.y(), GLOW, rect.height()));
        double side = corner.isPresent() ? top : top - GLOW;
        glow(new Rect(rect.right(), side, GLOW, rect.bottom() + GLOW - side));
    }

    private void glow(Rect rect) {
        marks.fill(rect, colours.of(Token.ACCENT), 0.35);
    }

    /// The paths are found once for each line or object under the pointer, not in each frame.
    private LitPaths litPaths(CanvasModel model, Drawing drawing) {
        Optional<Link> line = model.links().pointed();
        Optional<ElementId> device = model.hovered()
                .filter(id -> model.element(id).filter(element -> element instanceof Switch || element instanceof SiteLink).isPresent());
        if (line.isEmpty() && device.isEmpty()) {
            litFor = List.of();
            lit = LitPaths.NONE;
            return lit;
        }
        List<Object> wanted = List.of(line.map(Link::id), device, model.seen());
        if (!wanted.equals(litFor)) {
            litFor = wanted;
            lit = line.isPresent() ? LitPaths.of(line.get(), drawing.cables(model.view()))
                    : LitPaths.of(device.orElseThrow(), drawing.cables(model.view()));
        }
        return lit;
    }

    private void light(CanvasModel model, LitPaths paths) {
        Rect visible = viewport.visible();
        paths.routes().stream().flatMap(LineParts::parts).filter(part -> part.grown(1).overlaps(visible)).limit(MOST_FRAMES)
                .forEach(part -> fill(snapped(viewport.screen(part).grown(1.5)), Token.ACCENT));
        paths.ends().stream().flatMap(id -> model.seen().show(id).stream())
                .forEach(placed -> frame(screen(placed.bounds()).grown(1), Token.ACCENT, 2));
    }

    /// While editing, a cable shows that it can be dragged by a handle at its port.
    private void pointed(Link link, boolean isEditing) {
        if (lit.routes().isEmpty()) {
            line(link, link.ink(), Math.max(2, link.kind().px()));
        }
        if (isEditing && link.states() instanceof Statement.Cable) {
            frame(around(link.route().getFirst(), Math.max(7, 3.5 * viewport.zoom() + 3)), Token.ACCENT, 2);
        }
    }

    private void handle(Handles.Handle handle) {
        Rect square = handle.square(viewport);
        switch (handle.use()) {
            case RESIZE -> {
                fill(square, Token.HOST);
                frame(square, Token.ACCENT, 2);
            }
            case LINK -> {
                fill(square, Token.ACCENT);
                fill(new Rect(square.x() + 2, snap(square.centerY() - 1), square.width() - 4, 2), Token.HOST);
                fill(new Rect(snap(square.centerX() - 1), square.y() + 2, 2, square.height() - 4), Token.HOST);
            }
        }
    }

    private void sought(CanvasModel model) {
        model.sought().stream().filter(id -> !model.selection().contains(id)).flatMap(id -> model.seen().show(id).stream())
                .filter(placed -> viewport.visible().overlaps(placed.bounds())).map(placed -> SearchMark.frame(placed, model.view())).distinct()
                .limit(MOST_FRAMES).forEach(found -> frame(screen(found.rect()), found.ink(), found.px()));
    }

    private void band(Rect band) {
        Rect area = screen(band);
        marks.fill(area, colours.of(Token.ACCENT_SOFT), 0.4);
        frame(area, Token.ACCENT, 1);
    }

    private void guide(Feedback.Guide guide) {
        fill(guide.vertical() ? new Rect(snap(viewport.screenX(guide.at())), 0, 1, viewport.height())
                : new Rect(0, snap(viewport.screenY(guide.at())), viewport.width(), 1), Token.ACCENT);
    }

    /// A selected link, with its handles.
    ///
    /// @param held the handle that the keys move
    private void selected(Link link, Optional<LinkHandle> held) {
        line(link, Token.ACCENT, 3);
        for (LinkHandle handle : LinkHandle.of(link)) {
            Point at = handle.place();
            if (handle.use() == LinkHandle.Use.BEND) {
                square(at, 8, Token.ACCENT);
            } else {
                square(at, 10, Token.HOST);
                frame(around(at, 5), Token.ACCENT, 2);
            }
        }
        held.ifPresent(handle -> frame(around(handle.place(), 8), Token.INK, 2));
    }

    private Rect around(Point at, double px) {
        return new Rect(snap(viewport.screenX(at.x())) - px, snap(viewport.screenY(at.y())) - px, 2 * px, 2 * px);
    }

    private void square(Point at, double px, Ink ink) {
        fill(new Rect(snap(viewport.screenX(at.x())) - px / 2, snap(viewport.screenY(at.y())) - px / 2, px, px), ink);
    }

    private void line(Link link, Ink ink, double px) {
        for (int i = 1; i < link.route().size(); i++) {
            Point from = link.route().get(i - 1);
            Point to = link.route().get(i);
            double x = snap(viewport.screenX(Math.min(from.x(), to.x())) - px / 2);
            double y = snap(viewport.screenY(Math.min(from.y(), to.y())) - px / 2);
            fill(new Rect(x, y, Math.abs(to.x() - from.x()) * viewport.zoom() + px, Math.abs(to.y() - from.y()) * viewport.zoom() + px), ink);
        }
    }

    /// out of the element straight, and round one corner
    private void link(Feedback.Link link) {
        for (Rect target : link.targets()) {
            if (target.width() == 0 || target.height() == 0) {
                marks.fill(screen(target).grown(4), colours.of(Token.ACCENT), 0.25);
            } else {
                frame(screen(target), Token.ACCENT, 2);
            }
        }
        double x1 = snap(viewport.screenX(link.x1()));
        double y1 = snap(viewport.screenY(link.y1()));
        double x2 = snap(viewport.screenX(link.x2()));
        double y2 = snap(viewport.screenY(link.y2()));
        fill(new Rect(Math.min(x1, x2), y1 - 1, Math.abs(x2 - x1) + 1, 2), Token.ACCENT);
        fill(new Rect(x2 - 1, Math.min(y1, y2), 2, Math.abs(y2 - y1)), Token.ACCENT);
        fill(new Rect(x2 - 4, y2 - 4, 8, 8), Token.ACCENT);
    }

    private void fill(Rect rect, Ink ink) {
        marks.fill(rect, colours.of(ink), 1);
    }

    private void frame(Rect rect, Ink ink, double px) {
        fill(new Rect(rect.x(), rect.y(), rect.width(), px), ink);
        fill(new Rect(rect.x(), rect.bottom() - px, rect.width(), px), ink);
        fill(new Rect(rect.x(), rect.y() + px, px, rect.height() - 2 * px), ink);
        fill(new Rect(rect.right() - px, rect.y() + px, px, rect.height() - 2 * px), ink);
    }

    /// four lines of small rectangles: 4 drawn, 3 left out
    private void dashed(Rect rect) {
        for (double x = Math.max(rect.x(), -7); x < Math.min(rect.right(), viewport.width()); x += 7) {
            double width = Math.min(4, rect.right() - x);
            fill(new Rect(x, rect.y(), width, 1), Token.INK);
            fill(new Rect(x, rect.bottom() - 1, width, 1), Token.INK);
        }
        for (double y = Math.max(rect.y(), -7); y < Math.min(rect.bottom(), viewport.height()); y += 7) {
            double height = Math.min(4, rect.bottom() - y);
            fill(new Rect(rect.x(), y, 1, height), Token.INK);
            fill(new Rect(rect.right() - 1, y, 1, height), Token.INK);
        }
    }
}
