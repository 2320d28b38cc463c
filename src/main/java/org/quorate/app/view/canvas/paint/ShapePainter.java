package org.quorate.app.view.canvas.paint;

import java.util.List;
import java.util.Optional;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.text.Font;
import javafx.scene.text.TextAlignment;
import javafx.scene.transform.Affine;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.drawing.shape.Ink;
import org.quorate.drawing.shape.Shape;
import org.quorate.layout.Rect;

/// Paints shapes with filled rectangles and text only, all of them on whole device pixels: this is what a software
/// renderer does fast, and it keeps thin lines sharp at every zoom.
public final class ShapePainter {

    /// a border around a larger area is dearer to paint as a whole rectangle than as four lines, in square pixels
    private static final double LARGE = 4_000;
    /// leaving out a smaller area takes longer than filling it, in square pixels
    private static final double COVER = 6_000;
    /// the largest disc that is painted as a few rectangles, in pixels
    private static final double DOT = 9;
    /// The icon font's ascent, as a share of its size.
    private static final double ICON_ASCENT = 0.875;

    private final GraphicsContext gc;
    private final RoundShapes round;
    private final CanvasFonts fonts = new CanvasFonts();
    private Viewport viewport = Viewport.of(1, 1);
    private Colours colours;
    private double scale = 1;
    private boolean inked;
    private Ink ink = org.quorate.drawing.shape.Token.INK;

    public ShapePainter(GraphicsContext gc, Colours colours) {
        this.gc = gc;
        round = new RoundShapes(gc);
        this.colours = colours;
    }

    /// Begins a frame.
    ///
    /// @param deviceScale device pixels per screen pixel
    public void begin(Viewport shown, Colours theme, double deviceScale) {
        viewport = shown;
        colours = theme;
        scale = deviceScale;
        inked = false;
        gc.setFontSmoothingType(javafx.scene.text.FontSmoothingType.GRAY);
    }

    /// Leaves all but an area of the screen as it is. Only with whole numbers that are not negative does JavaFX clip without a mask.
    void within(Rect area, Runnable painting) {
        Affine transform = gc.getTransform();
        double larger = transform.getMxx();
        double x = Math.max(0, Math.floor(area.x() * larger));
        double y = Math.max(0, Math.floor(area.y() * larger));
        gc.save();
        gc.setTransform(new Affine());
        gc.beginPath();
        gc.rect(x, y, Math.ceil(area.right() * larger) - x, Math.ceil(area.bottom() * larger) - y);
        gc.clip();
        gc.setTransform(transform);
        painting.run();
        gc.restore();
        inked = false;
    }

    /// Paints in the given order. A border right after the ground that it surrounds is painted before it, as a rectangle that
    /// shows at its edges: two operations instead of five.
    public void paint(List<Shape> shapes) {
        paint(shapes, List.of());
    }

    /// @param covers what will be filled later, so that no ground is needed there; in world units
    void paint(List<Shape> shapes, List<Rect> covers) {
        for (int i = 0; i < shapes.size(); i++) {
            if (shapes.get(i) instanceof Shape.Fill ground && i + 1 < shapes.size() && shapes.get(i + 1) instanceof Shape.Frame border
                    && border.rect().equals(ground.rect())) {
                bordered(ground, border, covers);
                i++;
            } else {
                paint(shapes.get(i));
            }
        }
    }

    /// What the shapes of a box hide of the ground below it, where that is worth knowing.
    Optional<Rect> cover(List<Shape> shapes) {
        return !shapes.isEmpty() && shapes.getFirst() instanceof Shape.Fill(Rect rect, Ink _, double radius)
                && rect.width() * rect.height() * viewport.zoom() * viewport.zoom() > COVER
                ? Optional.of(rect.grown(-radius / 3)) : Optional.empty();
    }

    /// Fills all that is in view, but for what will be filled later.
    ///
    /// @return whether any of it will be seen
    boolean background(Ink wanted, List<Rect> covers) {
        use(wanted);
        return fillAround(whole(), covers);
    }

    /// With a pixel beyond: a canvas that has shrunk keeps what it showed there, and at 150 % that is blended into its edge.
    private Rect whole() {
        return new Rect(0, 0, Math.ceil(viewport.width()) + 1, Math.ceil(viewport.height()) + 1);
    }

    /// Parts reach a pixel into each other and under the covers: at 150 % their edges do not lie between pixels of the canvas.
    private boolean fillAround(Rect screen, List<Rect> covers) {
        double left = Math.max(screen.x(), 0);
        double top = Math.max(screen.y(), 0);
        double right = Math.min(screen.right(), whole().right());
        double bottom = Math.min(screen.bottom(), whole().bottom());
        List<Rect> parts = Uncovered.parts(new Rect(left, top, right - left, bottom - top), covers.stream().map(this::screen).toList());
        for (Rect part : parts) {
            double x = Math.max(left, part.x() - 1);
            double y = Math.max(top, part.y() - 1);
            gc.fillRect(x, y, Math.min(right, part.right() + 1) - x, Math.min(bottom, part.bottom() + 1) - y);
        }
        return !parts.isEmpty();
    }

    private Rect screen(Rect rect) {
        double x = left(rect);
        double y = top(rect);
        return new Rect(x, y, right(rect) - x, bottom(rect) - y);
    }

    private void bordered(Shape.Fill ground, Shape.Frame border, List<Rect> covers) {
        double px = colours.palette().border(border.rect(), border.px(), viewport.zoom());
        double x = left(ground.rect());
        double y = top(ground.rect());
        double width = right(ground.rect()) - x;
        double height = bottom(ground.rect()) - y;
        if (ground.radius() > 0) {
            use(ground.ink());
            Rect body = round.caps(new Rect(x, y, width, height), ground.radius() * viewport.zoom());
            fillAround(body, width * height > LARGE ? covers : List.of());
            paint(border);
            return;
        }
        if (width * height > LARGE) {
            use(ground.ink());
            fillAround(new Rect(x, y, width, height), covers);
            use(border.ink());
            frame(border.rect(), px);
            return;
        }
        use(border.ink());
        gc.fillRect(x, y, width, height);
        if (width > 2 * px && height > 2 * px) {
            use(ground.ink());
            gc.fillRect(x + px, y + px, width - 2 * px, height - 2 * px);
        }
    }

    private void paint(Shape shape) {
        use(shape.ink());
        switch (shape) {
            case Shape.Fill(Rect rect, Ink _, double radius) when radius > 0 ->
                round.rounded(screen(rect), radius * viewport.zoom(), Double.MAX_VALUE);
            case Shape.Fill fill -> fill(fill.rect());
            case Shape.Frame(Rect rect, Ink _, double px, double radius) when radius > 0 ->
                round.ring(screen(rect), radius * viewport.zoom(), colours.palette().border(rect, px, viewport.zoom()));
            case Shape.Frame frame -> frame(frame.rect(), colours.palette().border(frame.rect(), frame.px(), viewport.zoom()));
            case Shape.Brackets(Rect rect, Ink _, double arm, double px) -> brackets(rect, arm, colours.palette().border(rect, px, viewport.zoom()));
            case Shape.Line line -> line(colours.palette().line(line));
            case Shape.Text text -> text(text);
            case Shape.Glyph glyph -> glyph(glyph);
            case Shape.Polygon polygon -> polygon(polygon);
            case Shape.Card card -> card(card);
            case Shape.Polyline line -> round.polyline(line, viewport);
        }
    }

    private void card(Shape.Card card) {
        Rect outer = screen(card.rect());
        double radius = card.radius() * viewport.zoom();
        double border = card.width() == 0 ? 0 : Math.max(1, Math.round(card.width() * viewport.zoom()));
        if (border == 0 && Math.max(outer.width(), outer.height()) <= DOT && 2 * card.radius() >= card.rect().width()) {
            round.dot(outer);
            return;
        }
        if (border > 0) {
            use(card.border());
            round.rounded(outer, radius, Math.max(border, Math.ceil(radius / 2)));
            use(card.ink());
        }
        round.rounded(outer.grown(-border), radius - border, Double.MAX_VALUE);
    }

    private void use(Ink wanted) {
        if (!inked || !ink.equals(wanted)) {
            ink = wanted;
            inked = true;
            gc.setFill(colours.of(wanted));
        }
    }

    /// Rounds halves up despite rounding errors, so that a shape gets the same pixels in every viewport of one zoom.
    private double snap(double screen) {
        return Math.round(screen * scale + 1e-6) / scale;
    }

    private double left(Rect rect) {
        return snap(viewport.screenX(rect.x()));
    }

    private double top(Rect rect) {
        return snap(viewport.screenY(rect.y()));
    }

    private double right(Rect rect) {
        return snap(viewport.screenX(rect.right()));
    }

    private double bottom(Rect rect) {
        return snap(viewport.screenY(rect.bottom()));
    }

    private void fill(Rect rect) {
        double x = left(rect);
        double y = top(rect);
        double least = 1 / scale;
        gc.fillRect(x, y, Math.max(least, right(rect) - x), Math.max(least, bottom(rect) - y));
    }

    private void frame(Rect rect, double px) {
        double x = left(rect);
        double y = top(rect);
        double width = right(rect) - x;
        double height = bottom(rect) - y;
        if (width <= 2 * px || height <= 2 * px) {
            gc.fillRect(x, y, width, height);
            return;
        }
        gc.fillRect(x, y, width, px);
        gc.fillRect(x, y + height - px, width, px);
        gc.fillRect(x, y + px, px, height - 2 * px);
        gc.fillRect(x + width - px, y + px, px, height - 2 * px);
    }

    private void brackets(Rect rect, double worldArm, double px) {
        double x = left(rect);
        double y = top(rect);
        double right = right(rect);
        double bottom = bottom(rect);
        double arm = Math.max(px, Math.min(snap(worldArm * viewport.zoom()), Math.min(right - x, bottom - y) / 2));
        gc.fillRect(x, y, arm, px);
        gc.fillRect(x, y, px, arm);
        gc.fillRect(right - arm, y, arm, px);
        gc.fillRect(right - px, y, px, arm);
        gc.fillRect(x, bottom - px, arm, px);
        gc.fillRect(x, bottom - arm, px, arm);
        gc.fillRect(right - arm, bottom - px, arm, px);
        gc.fillRect(right - px, bottom - arm, px, arm);
    }

    private void line(Shape.Line line) {
        double x1 = viewport.screenX(Math.min(line.x1(), line.x2()));
        double y1 = viewport.screenY(Math.min(line.y1(), line.y2()));
        double x2 = viewport.screenX(Math.max(line.x1(), line.x2()));
        double y2 = viewport.screenY(Math.max(line.y1(), line.y2()));
        double half = line.px() / 2;
        boolean across = y2 - y1 <= x2 - x1;
        // both ends reach half a width further, so that corners close
        double from = snap((across ? x1 : y1) - half);
        double to = snap((across ? x2 : y2) + half);
        double side = snap((across ? y1 : x1) - half);
        if (line.dash().isSolid()) {
            run(across, from, to, side, line.px());
        } else {
            dashes(line, across, from, to, side);
        }
    }

    /// the pattern starts at the line's first point, also where that is the right or lower one
    private void dashes(Shape.Line line, boolean across, double from, double to, double side) {
        boolean forwards = across ? line.x1() <= line.x2() : line.y1() <= line.y2();
        double length = to - from;
        double extent = across ? viewport.width() : viewport.height();
        double unseen = Math.max(0, forwards ? -from : to - extent);
        double period = line.dash().on() + line.dash().off();
        double start = Math.floor((unseen + line.phase()) / period) * period - line.phase();
        double stop = Math.min(length, unseen + extent + period);
        for (double at = start; at < stop; at += period) {
            double begin = Math.max(0, at);
            double end = Math.min(length, at + line.dash().on());
            if (end > begin) {
                run(across, snap(forwards ? from + begin : to - end), snap(forwards ? from + end : to - begin), side, line.px());
            }
        }
    }

    private void run(boolean across, double from, double to, double side, double px) {
        if (across) {
            gc.fillRect(from, side, to - from, px);
        } else {
            gc.fillRect(side, from, px, to - from);
        }
    }

    private void text(Shape.Text text) {
        gc.setTextAlign(switch (text.anchor()) {
            case START -> TextAlignment.LEFT;
            case MIDDLE -> TextAlignment.CENTER;
            case END -> TextAlignment.RIGHT;
        });
        write(fonts.text(text.font(), text.font().size() * viewport.zoom()), text.text(), viewport.screenX(text.x()), viewport.screenY(text.baseline()));
    }

    private void glyph(Shape.Glyph glyph) {
        gc.setTextAlign(TextAlignment.LEFT);
        double size = glyph.size() * viewport.zoom();
        write(fonts.icon(size), Character.toString(glyph.icon().codePoint()), viewport.screenX(glyph.x()),
                viewport.screenY(glyph.y()) + size * ICON_ASCENT);
    }

    private void write(Font font, String text, double x, double baseline) {
        gc.setFont(font);
        gc.fillText(text, snap(x), snap(baseline));
    }

    private void polygon(Shape.Polygon polygon) {
        int count = polygon.points().size();
        double[] xs = new double[count];
        double[] ys = new double[count];
        for (int i = 0; i < count; i++) {
            xs[i] = viewport.screenX(polygon.points().get(i).x());
            ys[i] = viewport.screenY(polygon.points().get(i).y());
        }
        gc.fillPolygon(xs, ys, count);
    }
}
