package org.quorate.app.legibility;

import java.util.ArrayList;
import java.util.List;
import javafx.event.Event;
import javafx.event.EventType;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;

/// Reads tooltips as a user gets them. Most are created only when the pointer arrives.
public final class Hover {

    private Hover() {
    }

    /// Moves the pointer onto a node and away again. On the JavaFX thread.
    public static List<String> tooltips(Node node) {
        Bounds bounds = node.localToScene(node.getLayoutBounds());
        List<Node> underPointer = new ArrayList<>();
        for (Node each = node; each != null; each = each.getParent()) {
            underPointer.add(each);
            if (each.isMouseTransparent() || each.isDisabled()) {
                underPointer.clear();
            }
        }
        underPointer.reversed().forEach(each -> fire(each, MouseEvent.MOUSE_ENTERED_TARGET, bounds));
        underPointer.stream().limit(1).forEach(target -> fire(target, MouseEvent.MOUSE_MOVED, bounds));
        List<String> texts = new ArrayList<>();
        for (Node each : underPointer) {
            if (each.getProperties().get("javafx.scene.control.Tooltip") instanceof Tooltip tooltip && tooltip.getText() != null) {
                texts.add(tooltip.getText());
            }
        }
        underPointer.forEach(each -> fire(each, MouseEvent.MOUSE_EXITED_TARGET, bounds));
        return texts;
    }

    private static void fire(Node target, EventType<MouseEvent> type, Bounds at) {
        Event.fireEvent(target, new MouseEvent(type, at.getCenterX(), at.getCenterY(), 0, 0, MouseButton.NONE, 0, false, false, false,
                false, false, false, false, false, false, true, null));
    }
}
