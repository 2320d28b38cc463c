package org.quorate.app.mode.whatif;

import javafx.event.EventHandler;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.input.KeyEvent;
import org.quorate.app.mode.whatif.timeline.TimelineBar;
import org.quorate.app.widget.control.FreeKeys;

/// Left, Right and Esc: they step through time and leave what-if wherever the focus is, so that nobody has to look for it in front
/// of a class. Text fields and open menus keep them.
final class WhatIfKeys {

    private final Node window;
    private final TimelineBar timeline;
    private final Runnable leave;
    private final EventHandler<KeyEvent> filter = this::pressed;

    /// @param window anything in the window whose keys are meant
    WhatIfKeys(Node window, TimelineBar timeline, Runnable leave) {
        this.window = window;
        this.timeline = timeline;
        this.leave = leave;
    }

    void listen(boolean on) {
        Scene scene = window.getScene();
        if (on) {
            scene.addEventFilter(KeyEvent.KEY_PRESSED, filter);
        } else {
            scene.removeEventFilter(KeyEvent.KEY_PRESSED, filter);
        }
    }

    private void pressed(KeyEvent event) {
        if (!FreeKeys.has(event)) {
            return;
        }
        switch (event.getCode()) {
            case LEFT -> timeline.step(-1);
            case RIGHT -> timeline.step(1);
            case ESCAPE -> leave.run();
            default -> {
                return;
            }
        }
        event.consume();
    }
}
