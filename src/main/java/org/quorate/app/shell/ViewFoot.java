package org.quorate.app.shell;

import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The bar below a diagram, with the legend at the left and the zoom buttons at the right. Hints and passing notes replace the legend, so
/// they usually move no object. A note that stays until it is answered gets a row of its own.
public final class ViewFoot extends Region {

    /// Two lines of text.
    private static final double HEIGHT = 30;
    /// A lower legend is only its padding.
    private static final double EMPTY_LEGEND = 10;

    private final Region legend;
    private final Label hint = new Label();
    private final VBox notes = new VBox();
    private final HBox controls;
    private boolean isLegendReplaced;

    public ViewFoot(Region legend, Node... controls) {
        this.legend = legend;
        this.controls = new HBox(controls);
        this.controls.getStyleClass().add("view-controls");
        getStyleClass().add("view-foot");
        hint.setId("view-hint");
        hint.setWrapText(true);
        hint.setManaged(false);
        hint.setVisible(false);
        hint.setMouseTransparent(true);
        notes.setPickOnBounds(false);
        getChildren().addAll(legend, hint, notes, this.controls);
    }

    /// Describes what is under the pointer; an empty text removes the hint.
    public void hint(String text) {
        hint.setText(text);
        hint.setVisible(!text.isEmpty());
        layoutHint();
    }

    /// Returns the place for the window's notes.
    Pane notes() {
        return notes;
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    @Override
    protected double computeMinWidth(double height) {
        return 0;
    }

    @Override
    protected double computePrefWidth(double height) {
        return 0;
    }

    @Override
    protected double computeMinHeight(double width) {
        return computePrefHeight(width);
    }

    @Override
    protected double computePrefHeight(double width) {
        if (width <= 0) {
            return HEIGHT;
        }
        double left = textWidth(width);
        if (hasRowOfNotes(left)) {
            return Math.ceil(Math.max(HEIGHT, legend.prefHeight(left))) + Math.ceil(notes.prefHeight(width));
        }
        return Math.ceil(Math.max(HEIGHT, Math.max(legend.prefHeight(left), Math.min(notes.prefHeight(left), belowControls(width)))));
    }

    private boolean hasRowOfNotes(double legendWidth) {
        return notes.lookup(".asking") != null && legend.prefHeight(legendWidth) > EMPTY_LEGEND;
    }

    /// In a narrow bar, long notes need less height below the zoom buttons than beside them.
    private double belowControls(double width) {
        return HEIGHT + notes.prefHeight(width);
    }

    private double textWidth(double width) {
        return Math.max(1, width - Math.ceil(controls.prefWidth(-1)));
    }

    @Override
    protected void layoutChildren() {
        double left = textWidth(getWidth());
        boolean hasRowOfNotes = hasRowOfNotes(left);
        double notesWidth = hasRowOfNotes || belowControls(getWidth()) < notes.prefHeight(left) ? getWidth() : left;
        double notesHeight = Math.ceil(notes.prefHeight(notesWidth));
        legend.resizeRelocate(0, 0, left, hasRowOfNotes ? getHeight() - notesHeight : getHeight());
        isLegendReplaced = notesHeight > 0 && !hasRowOfNotes;
        notes.resizeRelocate(0, getHeight() - notesHeight, notesWidth, notesHeight);
        controls.resizeRelocate(left, 0, getWidth() - left, HEIGHT);
        layoutHint();
    }

    /// A long hint grows over the diagram, because a higher bar would move the object under the pointer.
    private void layoutHint() {
        double height = Math.max(legend.getHeight(), hint.isVisible() ? Math.ceil(hint.prefHeight(legend.getWidth())) : 0);
        hint.resizeRelocate(0, legend.getHeight() - height, legend.getWidth(), height);
        hint.setOpacity(isLegendReplaced ? 0 : 1);
        legend.setOpacity(isLegendReplaced || hint.isVisible() ? 0 : 1);
    }
}
