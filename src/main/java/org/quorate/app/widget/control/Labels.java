package org.quorate.app.widget.control;

import javafx.scene.control.Label;
import javafx.scene.layout.Region;

/// Text with the style classes that give it its look.
public final class Labels {

    private Labels() {
    }

    public static Label of(String text, String... styles) {
        Label label = new Label(text);
        label.getStyleClass().addAll(styles);
        return label;
    }

    /// Breaks into lines where it is too long, and is never cut at its foot.
    public static Label wrapped(String text, String... styles) {
        Label label = of(text, styles);
        label.setWrapText(true);
        label.setMinHeight(Region.USE_PREF_SIZE);
        return label;
    }
}
