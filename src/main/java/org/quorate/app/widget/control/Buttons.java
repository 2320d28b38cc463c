package org.quorate.app.widget.control;

import javafx.scene.control.Button;
import org.kordamp.ikonli.javafx.FontIcon;

/// Buttons that do one thing. An underscore in their text is one, since names of elements have them.
public final class Buttons {

    private Buttons() {
    }

    public static Button of(String text, Runnable run) {
        Button button = new Button(text);
        button.setMnemonicParsing(false);
        button.setOnAction(_ -> run.run());
        return button;
    }

    /// @param icon its literal
    public static Button of(String text, String icon, Runnable run) {
        Button button = of(text, run);
        button.setGraphic(new FontIcon(icon));
        return button;
    }

    /// An icon alone; tooltip and screen reader say what it does.
    public static Button icon(String id, String icon, String says, Runnable run) {
        Button button = of("", icon, run);
        button.setId(id);
        button.getStyleClass().addAll("flat", "icon-button");
        Hints.on(button, says);
        button.setAccessibleText(says);
        return button;
    }
}
