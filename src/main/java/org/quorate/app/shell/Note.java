package org.quorate.app.shell;

import java.util.List;
import javafx.geometry.Orientation;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Region;

/// A message with its buttons. They are beside the text, or below it if they would leave it too little width.
final class Note extends Region {

    private static final double GAP = 6;
    private static final double MOST_FOR_BUTTONS = 0.4;

    private final Label label;
    private final FlowPane buttons = new FlowPane(GAP, 2);

    Note(String text, List<Button> answers) {
        label = new Label(text);
        label.setWrapText(true);
        answers.forEach(button -> button.getStyleClass().add("small"));
        buttons.getChildren().setAll(answers);
        buttons.setAlignment(Pos.CENTER_LEFT);
        getStyleClass().add("note");
        getChildren().addAll(label, buttons);
    }

    private double buttonsWidth() {
        return buttons.getChildren().stream().mapToDouble(button -> Math.ceil(button.prefWidth(-1)) + GAP).sum();
    }

    private boolean isOneRow(double inner) {
        return buttonsWidth() <= MOST_FOR_BUTTONS * inner;
    }

    private double inner(double width) {
        return Math.max(1, width - snappedLeftInset() - snappedRightInset());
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
    protected double computePrefHeight(double width) {
        if (width < 0) {
            return label.prefHeight(-1);
        }
        double inner = inner(width);
        return isOneRow(inner) ? label.prefHeight(inner - buttonsWidth()) : label.prefHeight(inner) + buttons.prefHeight(inner) + GAP;
    }

    @Override
    protected void layoutChildren() {
        double left = snappedLeftInset();
        double inner = inner(getWidth());
        if (isOneRow(inner)) {
            label.resizeRelocate(left, 0, inner - buttonsWidth(), getHeight());
            buttons.resizeRelocate(left + inner - buttonsWidth() + GAP, 0, buttonsWidth(), getHeight());
        } else {
            double text = Math.ceil(label.prefHeight(inner)) + GAP / 2;
            label.resizeRelocate(left, 0, inner, text);
            buttons.resizeRelocate(left, text, inner, getHeight() - text);
        }
    }
}
