package org.quorate.app.widget.control;

import javafx.event.EventHandler;
import javafx.scene.Node;
import javafx.scene.input.MouseEvent;
import javafx.stage.PopupWindow;

/// Menus and lists over a large node.
public final class Popups {

    private Popups() {
    }

    /// By itself a popup closes at a click anywhere but on its owner.
    public static void closeAtClickOn(Node owner, PopupWindow popup) {
        EventHandler<MouseEvent> close = _ -> popup.hide();
        popup.showingProperty().subscribe(showing -> {
            if (showing) {
                owner.addEventFilter(MouseEvent.MOUSE_PRESSED, close);
            } else {
                owner.removeEventFilter(MouseEvent.MOUSE_PRESSED, close);
            }
        });
    }
}
