package org.quorate.app.view.canvas;

import javafx.geometry.Point2D;
import javafx.scene.input.MouseEvent;
import org.quorate.app.panel.palette.PaletteTarget;
import org.quorate.app.view.canvas.gesture.Gesture;

/// Something on its way from the palette to the canvas. The palette holds the mouse, so it passes on what the mouse does.
public final class PaletteDrag implements PaletteTarget.Drag {

    private final CanvasView view;
    private final Gesture gesture;
    private final PointerInput input;

    PaletteDrag(CanvasView view, Gesture gesture, PointerInput input) {
        this.view = view;
        this.gesture = gesture;
        this.input = input;
    }

    @Override
    public void drag(MouseEvent event) {
        Point2D at = view.sceneToLocal(event.getSceneX(), event.getSceneY());
        input.dragTo(gesture, PointerInput.pointer(event, at.getX(), at.getY()));
    }

    /// The button was released: drops it, if the pointer is over the canvas.
    @Override
    public void finish(MouseEvent event) {
        Point2D at = view.sceneToLocal(event.getSceneX(), event.getSceneY());
        view.requestFocus();
        input.finish(gesture, PointerInput.pointer(event, at.getX(), at.getY()));
    }

    @Override
    public void cancel() {
        input.cancel();
    }
}
