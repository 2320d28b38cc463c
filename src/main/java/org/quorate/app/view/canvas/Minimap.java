package org.quorate.app.view.canvas;

import javafx.scene.canvas.Canvas;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;
import org.quorate.app.view.canvas.paint.Colours;
import org.quorate.app.view.canvas.paint.ShapePainter;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.Rect;

/// A small picture of the whole, with a frame around what is in view, while not all of it is. Click to go there, or drag the frame.
final class Minimap extends Pane {

    private static final double WIDTH = 172;
    private static final double HEIGHT = 100;
    private static final double EDGE = 3;
    private static final double MARGIN = 12;
    /// a narrower canvas has no room for it
    private static final double LEAST_CANVAS = 900;

    private final CanvasModel model;
    private final Canvas canvas = new Canvas(WIDTH - 2 * EDGE, HEIGHT - 2 * EDGE);
    private final Region frame = new Region();
    private Viewport map = Viewport.of(1, 1);
    private double grabX;
    private double grabY;
    private @Nullable Drawing drawn;
    private @Nullable Colours painted;

    Minimap(CanvasModel model) {
        this.model = model;
        setId("canvas-minimap");
        getStyleClass().add("canvas-minimap");
        setAccessibleText("Minimap of the design");
        setManaged(false);
        setVisible(false);
        frame.getStyleClass().add("canvas-minimap-frame");
        frame.setManaged(false);
        frame.setMouseTransparent(true);
        canvas.relocate(EDGE, EDGE);
        getChildren().addAll(canvas, frame);
        addEventHandler(MouseEvent.ANY, MouseEvent::consume);
        setOnMousePressed(this::pressed);
        setOnMouseDragged(event -> go(event.getX() - grabX, event.getY() - grabY));
    }

    /// @param foot how much of the canvas is covered below
    void update(Drawing drawing, Colours colours, double scale, double width, double height, double foot) {
        Rect all = drawing.scene().arrangement().bounds();
        setVisible(model.hasMinimap() && width >= LEAST_CANVAS && all.width() > 0 && !model.viewport().visible().contains(all));
        if (!isVisible()) {
            return;
        }
        if (drawn != drawing || painted != colours) {
            drawn = drawing;
            painted = colours;
            map = Viewport.of(canvas.getWidth(), canvas.getHeight()).fitting(all, 1, 0, 0);
            paint(drawing, colours, scale);
        }
        resizeRelocate(width - WIDTH - MARGIN, height - HEIGHT - MARGIN - foot, WIDTH, HEIGHT);
        Rect seen = map.screen(model.viewport().visible());
        double left = Math.round(Math.clamp(seen.x() + EDGE, 0, WIDTH - 6));
        double top = Math.round(Math.clamp(seen.y() + EDGE, 0, HEIGHT - 6));
        frame.resizeRelocate(left, top, Math.round(Math.clamp(seen.right() + EDGE, left + 6, WIDTH)) - left,
                Math.round(Math.clamp(seen.bottom() + EDGE, top + 6, HEIGHT)) - top);
    }

    private void paint(Drawing drawing, Colours colours, double scale) {
        canvas.getGraphicsContext2D().setFill(colours.of(Token.CANVAS));
        canvas.getGraphicsContext2D().fillRect(0, 0, canvas.getWidth(), canvas.getHeight());
        ShapePainter painter = new ShapePainter(canvas.getGraphicsContext2D(), colours);
        painter.begin(map, colours, scale);
        painter.paint(drawing.map(map.zoom()));
    }

    private void pressed(MouseEvent event) {
        boolean onFrame = frame.getBoundsInParent().contains(event.getX(), event.getY());
        grabX = onFrame ? event.getX() - frame.getBoundsInParent().getCenterX() : 0;
        grabY = onFrame ? event.getY() - frame.getBoundsInParent().getCenterY() : 0;
        go(event.getX() - grabX, event.getY() - grabY);
    }

    private void go(double x, double y) {
        Viewport now = model.viewport();
        model.look(now.centred(map.worldX(x - EDGE), map.worldY(y - EDGE)));
    }
}
