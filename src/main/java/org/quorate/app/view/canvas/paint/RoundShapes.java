package org.quorate.app.view.canvas.paint;

import java.util.List;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.shape.StrokeLineCap;
import javafx.scene.shape.StrokeLineJoin;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.drawing.shape.Shape;
import org.quorate.layout.Rect;
import org.quorate.model.Diagram.Point;

/// Paints cards and polylines. It uses filled rectangles where it can, because the software renderer rasterises other shapes slowly.
final class RoundShapes {

    private final GraphicsContext gc;

    RoundShapes(GraphicsContext gc) {
        this.gc = gc;
    }

    /// Fills a rectangle with round corners, or only a border of it.
    ///
    /// @param rect   on whole pixels
    /// @param border the depth to which the edge is filled
    void rounded(Rect rect, double radius, double border) {
        Rect body = caps(rect, radius);
        double row = body.y() - rect.y();
        double height = body.height();
        if (2 * border >= Math.min(rect.width(), rect.height())) {
            gc.fillRect(rect.x(), rect.y() + row, rect.width(), height);
            return;
        }
        gc.fillRect(rect.x(), rect.y() + row, border, height);
        gc.fillRect(rect.right() - border, rect.y() + row, border, height);
        if (row < border) {
            gc.fillRect(rect.x(), rect.y() + row, rect.width(), border - row);
            gc.fillRect(rect.x(), rect.bottom() - border, rect.width(), border - row);
        }
    }

    /// Fills a small disc with two or three rectangles on whole pixels.
    void dot(Rect rect) {
        double corner = rect.width() >= 7 ? 2 : rect.width() >= 4 ? 1 : 0;
        for (double inset = 0; inset <= corner; inset++) {
            gc.fillRect(rect.x() + inset, rect.y() + corner - inset, rect.width() - 2 * inset, rect.height() - 2 * (corner - inset));
        }
    }

    /// Fills the rows of a rectangle that its round corners shorten. Returns the rest.
    Rect caps(Rect rect, double radius) {
        int rows = rows(rect, radius);
        int row = 0;
        for (; inset(rows, row) > 0; row++) {
            double inset = inset(rows, row);
            // Each row reaches under the next, which leaves no seam on a scaled screen.
            gc.fillRect(rect.x() + inset, rect.y() + row, rect.width() - 2 * inset, 2);
            gc.fillRect(rect.x() + inset, rect.bottom() - row - 2, rect.width() - 2 * inset, 2);
        }
        return new Rect(rect.x(), rect.y() + row, rect.width(), rect.height() - 2 * row);
    }

    /// Paints a border with round corners, and leaves the inside as it is.
    void ring(Rect rect, double radius, double border) {
        int thickness = (int) Math.rint(border);
        int rows = Math.max(thickness, rows(rect, radius));
        int row = 0;
        for (; row < thickness || inset(rows, row) > 0; row++) {
            double outer = inset(rows, row);
            double top = rect.y() + row;
            double bottom = rect.bottom() - row - 1;
            double length = row < thickness ? rect.width() - 2 * outer : thickness + inset(rows - thickness, row - thickness) - outer;
            gc.fillRect(rect.x() + outer, top, length, 1);
            gc.fillRect(rect.x() + outer, bottom, length, 1);
            if (row >= thickness) {
                gc.fillRect(rect.right() - outer - length, top, length, 1);
                gc.fillRect(rect.right() - outer - length, bottom, length, 1);
            }
        }
        gc.fillRect(rect.x(), rect.y() + row, thickness, rect.height() - 2 * row);
        gc.fillRect(rect.right() - thickness, rect.y() + row, thickness, rect.height() - 2 * row);
    }

    private static int rows(Rect rect, double radius) {
        return (int) Math.min(Math.rint(radius), Math.floor(Math.min(rect.width(), rect.height()) / 2));
    }

    /// Returns how much a corner of so many rows shortens one of them; 0 if that cannot be seen.
    private static double inset(int rows, int row) {
        double rise = rows - row - 0.5;
        double inset = rise <= 0 ? 0 : rows - Math.sqrt(rows * rows - rise * rise);
        return inset < 0.15 ? 0 : inset;
    }

    /// Paints the visible parts of a polyline in the present fill colour.
    void polyline(Shape.Polyline line, Viewport viewport) {
        double width = Math.max(1, line.width() * viewport.zoom());
        Rect visible = viewport.visible().grown(width / viewport.zoom());
        List<Point> points = line.points();
        boolean open = false;
        for (int i = 1; i < points.size(); i++) {
            Point from = points.get(i - 1);
            Point to = points.get(i);
            // A dashed line is painted whole, because its pattern begins at its first point.
            boolean seen =
                    !line.dash().isSolid() || (Math.max(from.x(), to.x()) > visible.x() && Math.min(from.x(), to.x()) < visible.right()
                            && Math.max(from.y(), to.y()) > visible.y() && Math.min(from.y(), to.y()) < visible.bottom());
            boolean level = from.y() == to.y() && line.dash().isSolid();
            if (seen && !level) {
                if (!open) {
                    begin(width, line.dash());
                    gc.moveTo(viewport.screenX(from.x()), viewport.screenY(from.y()));
                }
                gc.lineTo(viewport.screenX(to.x()), viewport.screenY(to.y()));
            } else if (open) {
                gc.stroke();
            }
            open = seen && !level;
            if (seen && level) {
                gc.fillRect(viewport.screenX(Math.min(from.x(), to.x())) - 0.5, viewport.screenY(from.y()) - width / 2,
                        Math.abs(to.x() - from.x()) * viewport.zoom() + 1, width);
            }
        }
        if (open) {
            gc.stroke();
        }
    }

    private void begin(double width, Shape.Dash dash) {
        gc.setStroke(gc.getFill());
        gc.setLineWidth(width);
        gc.setLineCap(StrokeLineCap.BUTT);
        gc.setLineJoin(StrokeLineJoin.BEVEL);
        gc.setLineDashes(dash.isSolid() ? new double[0] : new double[] {dash.on(), dash.off()});
        gc.beginPath();
    }
}
