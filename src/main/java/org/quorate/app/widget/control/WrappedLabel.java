package org.quorate.app.widget.control;

import javafx.scene.Node;
import javafx.scene.control.Label;

/// A label that breaks into lines, and stays wide enough for its longest word. JavaFX would let it shrink to one letter.
final class WrappedLabel extends Label {

    /// A longer word is a name, which may continue on the next line.
    private static final int LONGEST_WORD = 16;

    WrappedLabel(String text) {
        super(text);
        setWrapText(true);
        setMinHeight(USE_PREF_SIZE);
    }

    @Override
    protected double computeMinWidth(double height) {
        String longest = "";
        for (String word : getText() == null ? new String[0] : getText().split("[\\s-]", -1)) {
            longest = word.length() > longest.length() ? word : longest;
        }
        double wordWidth = ShortNames.width(longest.substring(0, Math.min(longest.length(), LONGEST_WORD)), getFont());
        Node icon = getGraphic();
        double iconWidth = icon == null ? 0 : icon.prefWidth(-1) + getGraphicTextGap();
        return Math.min(prefWidth(-1), snappedLeftInset() + iconWidth + Math.ceil(wordWidth) + snappedRightInset());
    }
}
