package org.quorate.layout;

/// Estimates the width of a text without a font, generously, so that the layout is the same on every computer.
final class TextWidths {

    /// The size of the smallest text in world units at the lowest zoom that shows all details.
    private static final double FONT_SIZE = 13.4;

    private TextWidths() {
    }

    static double of(String text) {
        return of(text, FONT_SIZE);
    }

    static double of(String text, double fontSize) {
        double ems = 0;
        for (int i = 0; i < text.length(); i++) {
            ems += ems(text.charAt(i));
        }
        return Math.ceil(ems * fontSize);
    }

    private static double ems(int letter) {
        if ("iIjl.,: ".indexOf(letter) >= 0) {
            return 0.3;
        }
        if ("frt1-_/".indexOf(letter) >= 0) {
            return 0.46;
        }
        if (letter > '~' || "mwMW@%".indexOf(letter) >= 0) {
            return 0.96;
        }
        return Character.isUpperCase(letter) ? 0.74 : 0.63;
    }
}
