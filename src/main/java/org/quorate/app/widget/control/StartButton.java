package org.quorate.app.widget.control;

import atlantafx.base.controls.Spacer;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// Something to begin with, on the page at the start: as wide as its column, with a line that says more.
public final class StartButton extends Button {

    /// at both sides of the row
    private static final double PADDING = 28;

    /// @param beside stands at the right and is never cut
    public StartButton(Node sign, String title, String detail, Label beside, Runnable run) {
        beside.setMinWidth(USE_PREF_SIZE);
        VBox words = new VBox(Labels.of(title, "strong"), Labels.of(detail, "start-detail"));
        words.setAlignment(Pos.CENTER_LEFT);
        HBox row = new HBox(12, sign, words, new Spacer(), beside);
        row.setAlignment(Pos.CENTER_LEFT);
        row.setMouseTransparent(true);
        row.prefWidthProperty().bind(widthProperty().subtract(PADDING));
        setGraphic(row);
        setMaxWidth(Double.MAX_VALUE);
        setOnAction(_ -> run.run());
        getStyleClass().add("start-button");
    }
}
