package org.quorate.app.view;

import javafx.scene.input.KeyEvent;
import org.quorate.drawing.sketch.LaidOut;

/// Receives the keys that move the selection in a diagram.
public abstract class DiagramKeys<D extends LaidOut> {

    /// Handles an arrow key, Page Up or Page Down.
    protected abstract void walk(D diagram, KeyEvent event);

    protected abstract void enter(D diagram);

    /// Handles Escape when nothing is dragged.
    protected abstract void leave(D diagram);

    void pressed(KeyEvent event, D diagram, DiagramPointer<?> pointer) {
        if (event.isAltDown() || event.isShortcutDown()) {
            return;
        }
        switch (event.getCode()) {
            case LEFT, RIGHT, UP, DOWN, PAGE_UP, PAGE_DOWN -> walk(diagram, event);
            case ENTER -> enter(diagram);
            case ESCAPE -> {
                if (!pointer.cancel()) {
                    leave(diagram);
                }
            }
            default -> {
                return;
            }
        }
        event.consume();
    }
}
