package org.quorate.app.widget.control;

import org.kordamp.ikonli.javafx.FontIcon;

/// Icons of the icon font.
public final class Icons {

    private Icons() {
    }

    /// @param literal its name in the font: `mdi2c-close`
    public static FontIcon of(String literal, String... styles) {
        FontIcon icon = new FontIcon(literal);
        icon.getStyleClass().addAll(styles);
        return icon;
    }

    /// A green check mark, or a red octagon.
    public static FontIcon verdict(boolean good) {
        return good ? of("mdi2c-check-circle", "ok-icon") : of("mdi2a-alert-octagon", "error-icon");
    }

    /// The arrow of something that unfolds.
    public static FontIcon fold(boolean open, String style) {
        return of(open ? "mdi2c-chevron-down" : "mdi2c-chevron-right", style);
    }
}
