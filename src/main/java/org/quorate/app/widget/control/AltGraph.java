package org.quorate.app.widget.control;

import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.Window;
import org.quorate.platform.OperatingSystem;

/// Keeps AltGr from running shortcuts. Windows reports that key as Ctrl and Alt, so only its own key press identifies it. The
/// character arrives in a separate event, which passes.
public final class AltGraph {

    private boolean isDown;

    private AltGraph() {
    }

    public static void guard(Window window, OperatingSystem system) {
        if (system == OperatingSystem.WINDOWS) {
            AltGraph key = new AltGraph();
            window.addEventFilter(KeyEvent.KEY_PRESSED, key::pressed);
        }
    }

    /// Does not rely on the release, which another window may get.
    private void pressed(KeyEvent event) {
        isDown = event.getCode() == KeyCode.ALT_GRAPH || (isDown && event.isAltDown() && event.getCode() != KeyCode.ALT);
        if (isDown && event.isControlDown()) {
            event.consume();
        }
    }
}
