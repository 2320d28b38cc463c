package org.quorate.app.widget.control;

import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// A caveat that takes one line until the user unfolds it. A long one scrolls then, so that the result above it stays in view.
public final class FoldedNote extends VBox {

    private static final double MOST_HEIGHT = 200;

    private final Button title = Buttons.of("", this::toggle);
    private final Node sign;
    private final ScrollPane details;

    /// @param style names the kind of note
    public FoldedNote(String style, Node sign, Region content) {
        this.sign = sign;
        details = new ScrollPane(content) {
            @Override
            protected double computePrefHeight(double width) {
                return Math.min(MOST_HEIGHT, Math.ceil(content.prefHeight(FoldedNote.this.getWidth())));
            }
        };
        details.setFitToWidth(true);
        details.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        details.setMinHeight(0);
        details.managedProperty().bind(details.visibleProperty());
        content.getStyleClass().add("folded-note-details");
        title.getStyleClass().addAll("flat", "folded-note-title");
        title.setMaxWidth(Double.MAX_VALUE);
        title.setMinHeight(USE_PREF_SIZE);
        getStyleClass().addAll("folded-note", style);
        getChildren().addAll(title, details);
        managedProperty().bind(visibleProperty());
        widthProperty().subscribe(details::requestLayout);
        setOpen(false);
    }

    public void setTitle(String text) {
        title.setText(text);
    }

    private void toggle() {
        setOpen(!details.isVisible());
    }

    private void setOpen(boolean open) {
        details.setVisible(open);
        title.setGraphic(new HBox(4, Icons.fold(open, "unknown-icon"), sign));
        title.setAccessibleHelp(open ? "Hide the details" : "Show the details");
    }
}
