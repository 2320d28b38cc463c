package org.quorate.app.widget.control;

import javafx.scene.Node;
import javafx.scene.control.Labeled;

/// What rows of lists show.
public final class Rows {

    private Rows() {
    }

    /// Gives a row its content with the look that it has from the first frame on. Lists fill their rows when the looks of a frame are
    /// settled; what comes later would be painted once without a font.
    public static void show(Labeled row, Node content) {
        row.setGraphic(content);
        content.applyCss();
    }
}
