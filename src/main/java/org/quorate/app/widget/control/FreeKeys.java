package org.quorate.app.widget.control;

import javafx.scene.control.TextInputControl;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyEvent;
import javafx.stage.PopupWindow;
import javafx.stage.Window;

/// Keys that a mode of the window may take wherever the focus is: those without a modifier that no text field and no open menu waits for.
public final class FreeKeys {

    private FreeKeys() {
    }

    public static boolean has(KeyEvent event) {
        return !event.isShortcutDown() && !event.isAltDown() && !event.isShiftDown() && !(event.getTarget() instanceof TextInputControl)
                && !isMenuOpen();
    }

    private static boolean isMenuOpen() {
        return Window.getWindows().stream().anyMatch(open -> open instanceof PopupWindow && !(open instanceof Tooltip));
    }
}
