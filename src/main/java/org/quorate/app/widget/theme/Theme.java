package org.quorate.app.widget.theme;

import java.util.Arrays;
import java.util.Optional;
import org.quorate.drawing.shape.Palette;

/// A look of the window.
public enum Theme {

    LIGHT(Palette.LIGHT), DARK(Palette.DARK), HIGH_CONTRAST(Palette.HIGH_CONTRAST);

    private final Palette palette;

    Theme(Palette palette) {
        this.palette = palette;
    }

    /// Its colours, for the window as for the drawing.
    public Palette palette() {
        return palette;
    }

    public boolean isDark() {
        return this != LIGHT;
    }

    /// By its constant's name in upper or lower case, as settings keep it.
    public static Optional<Theme> parse(String name) {
        return Arrays.stream(values()).filter(theme -> theme.name().equalsIgnoreCase(name)).findFirst();
    }
}
