package org.quorate.app.widget.control;

import java.util.function.Supplier;
import javafx.event.EventHandler;
import javafx.scene.Node;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseEvent;

/// What is said about a node when the pointer rests on it. A tooltip is a window of its own, so it is made only when a pointer comes: a
/// window has more than a hundred of them.
public final class Hints {

    private static final double WIDTH = 420;

    private Hints() {
    }

    public static void on(Node node, String text) {
        on(node, () -> text);
    }

    /// @param text as it is when the pointer comes
    public static void on(Node node, Supplier<String> text) {
        node.addEventHandler(MouseEvent.MOUSE_ENTERED, new EventHandler<>() {
            @Override
            public void handle(MouseEvent event) {
                node.removeEventHandler(MouseEvent.MOUSE_ENTERED, this);
                Tooltip tooltip = tooltip(text.get());
                Tooltip.install(node, tooltip);
                node.addEventHandler(MouseEvent.MOUSE_ENTERED, _ -> tooltip.setText(text.get()));
            }
        });
    }

    static Tooltip tooltip(String text) {
        Tooltip tooltip = new Tooltip(text);
        tooltip.setWrapText(true);
        tooltip.setMaxWidth(WIDTH);
        return tooltip;
    }
}
