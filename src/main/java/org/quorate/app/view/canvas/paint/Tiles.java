package org.quorate.app.view.canvas.paint;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import org.quorate.layout.Rect;

/// Covers the visible area of an unbounded plane with square canvases. A tile keeps its pixels until it leaves the area.
final class Tiles {

    private static final int SIDE = 512;
    /// Tiles overlap, so no seam shows when their edges lie between device pixels.
    private static final int PITCH = SIDE - ListCanvas.STEP;

    private final Group node = new Group();
    private final Map<Rect, Tile> shown = new HashMap<>();
    private final Deque<Tile> spare = new ArrayDeque<>();
    private Rect area = new Rect(0, 0, 0, 0);

    private record Tile(Canvas canvas, ListPainter painter) {
    }

    Tiles() {
        node.setManaged(false);
    }

    Node node() {
        return node;
    }

    /// Covers an area, and moves a point of the plane to the origin of the node.
    void show(Rect visible, double left, double top) {
        area = visible;
        shown.entrySet().removeIf(each -> !each.getKey().overlaps(area) && spare.add(each.getValue()));
        for (long y = first(area.y()); y < area.bottom(); y += PITCH) {
            for (long x = first(area.x()); x < area.right(); x += PITCH) {
                Canvas canvas = shown.computeIfAbsent(new Rect(x, y, SIDE, SIDE), _ -> spare.isEmpty() ? create() : spare.pop()).canvas;
                canvas.setTranslateX(x - left);
                canvas.setTranslateY(y - top);
                canvas.setVisible(true);
            }
        }
        spare.forEach(tile -> tile.canvas.setVisible(false));
    }

    /// Returns where the first tile that reaches beyond a position begins.
    private static long first(double position) {
        return (Math.floorDiv((long) position - SIDE, PITCH) + 1) * PITCH;
    }

    private Tile create() {
        Canvas canvas = new Canvas(SIDE, SIDE);
        node.getChildren().add(canvas);
        return new Tile(canvas, new ListPainter(canvas));
    }

    /// Paints the visible pieces of an area, one for each tile. The painter is clipped to the piece and has its origin there.
    void paint(Rect part, BiConsumer<ListPainter, Rect> painting) {
        shown.forEach((bounds, tile) -> {
            Rect piece = common(common(part, area), bounds);
            if (piece.width() > 0 && piece.height() > 0) {
                double x = piece.x() - bounds.x();
                double y = piece.y() - bounds.y();
                GraphicsContext gc = tile.canvas.getGraphicsContext2D();
                gc.save();
                gc.beginPath();
                gc.rect(x, y, piece.width(), piece.height());
                gc.clip();
                gc.setTransform(1, 0, 0, 1, x, y);
                painting.accept(tile.painter, piece);
                gc.restore();
            }
        });
    }

    private static Rect common(Rect one, Rect other) {
        double x = Math.max(one.x(), other.x());
        double y = Math.max(one.y(), other.y());
        return new Rect(x, y, Math.min(one.right(), other.right()) - x, Math.min(one.bottom(), other.bottom()) - y);
    }
}
