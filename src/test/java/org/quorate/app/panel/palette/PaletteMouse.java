package org.quorate.app.panel.palette;

import java.util.List;
import javafx.event.Event;
import javafx.event.EventType;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import org.quorate.app.Frames;

/// Drags entries of the palette. The robot cannot drag without a display.
public final class PaletteMouse {

    private PaletteMouse() {
    }

    /// @param onto in coordinates of the scene
    public static void drag(Node entry, Point2D onto) {
        Frames.after(() -> List.of(MouseEvent.MOUSE_PRESSED, MouseEvent.MOUSE_DRAGGED, MouseEvent.MOUSE_RELEASED)
                .forEach(type -> fire(entry, type, onto)));
    }

    /// One step of a drag, on the JavaFX thread.
    public static void fire(Node entry, EventType<MouseEvent> type, Point2D at) {
        Event.fireEvent(entry, new MouseEvent(type, at.getX(), at.getY(), 0, 0, MouseButton.PRIMARY, 1, false, false, false, false, true,
                false, false, false, false, false, null));
    }
}
