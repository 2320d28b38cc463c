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

    private static final double EDGE = 3;

    private final CanvasModel model;
    private final double width;
    private final double height;
    private final Canvas canvas;
    private final Region frame = new Region();
    private Viewport map = Viewport.of(1, 1);
    private double grabX;
    private double grabY;
    private @Nullable Drawing drawn;
    private @Nullable Colours painted;

    Minimap(CanvasModel model, String id, double width, double height) {
        this.model = model;
        this.width = width;
        this.height = height;
        canvas = new Canvas(width - 2 * EDGE, height - 2 * EDGE);
        resize(width, height);
        setId(id);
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

    void update(Drawing drawing, Colours colours, double scale, boolean isWanted) {
        Rect all = drawing.scene().arrangement().bounds();
        setVisible(model.hasMinimap() && isWanted && all.width() > 0 && !model.viewport().visible().contains(all));
        if (!isVisible()) {
            return;
        }
        if (drawn != drawing || painted != colours) {
            drawn = drawing;
            painted = colours;
            map = Viewport.of(canvas.getWidth(), canvas.getHeight()).fitting(all, 1, 0);
            paint(drawing, colours, scale);
        }
        Rect seen = map.screen(model.viewport().visible());
        double left = Math.round(Math.clamp(seen.x() + EDGE, 0, width - 6));
        double top = Math.round(Math.clamp(seen.y() + EDGE, 0, height - 6));
        frame.resizeRelocate(left, top, Math.round(Math.clamp(seen.right() + EDGE, left + 6, width)) - left,
                Math.round(Math.clamp(seen.bottom() + EDGE, top + 6, height)) - top);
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
