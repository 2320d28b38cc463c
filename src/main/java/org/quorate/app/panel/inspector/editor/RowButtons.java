package org.quorate.app.panel.inspector.editor;

import javafx.scene.control.Button;
import org.quorate.app.widget.control.Buttons;

/// The buttons below the rows of a form: they add and remove what the form is about.
public final class RowButtons {

    private RowButtons() {
    }

    /// @param icon its literal
    public static Button of(String text, String icon, Runnable run) {
        Button button = Buttons.of(text, icon, run);
        button.getStyleClass().addAll("flat", "small", "add-row");
        return button;
    }
}
