package org.quorate.app.widget.control;

import javafx.scene.control.Label;

/// Text with the style classes that give it its look.
public final class Labels {

    /// The style class of a name or value, which may be shortened. [WholeText] gives it a tooltip then.
    public static final String NAME = "shortenable";

    private Labels() {
    }

    public static Label of(String text, String... styles) {
        Label label = new Label(text);
        label.getStyleClass().addAll(styles);
        return label;
    }

    /// A name or value, which ends in an ellipsis where it is too long. A message or heading is [#wrapped] instead.
    public static Label name(String text, String... styles) {
        Label label = of(text, styles);
        label.getStyleClass().add(NAME);
        return label;
    }

    /// Breaks into lines where it is too long, and is never cut at its foot.
    public static Label wrapped(String text, String... styles) {
        Label label = new WrappedLabel(text);
        label.getStyleClass().addAll(styles);
        return label;
    }
}
