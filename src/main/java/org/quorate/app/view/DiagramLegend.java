package org.quorate.app.view;

import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.Supplier;
import javafx.geometry.Orientation;
import javafx.scene.layout.Region;
import org.quorate.app.view.canvas.paint.Colours;
import org.quorate.app.view.canvas.paint.ListCanvas;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.drawing.shape.Group;

/// Shows the legend of a diagram, in as many rows as its width requires.
final class DiagramLegend extends Region {

    /// The part of a legend's upper and lower margin that only exported pictures need.
    private static final double TRIMMED = 5;

    private final ListCanvas canvas = new ListCanvas();
    private final DoubleFunction<Optional<Group>> drawing;
    private final Supplier<Colours> colours;
    private double drawnWidth = -1;
    private List<Group> groups = List.of();

    /// @param drawing draws the legend for a width
    DiagramLegend(DoubleFunction<Optional<Group>> drawing, Supplier<Colours> colours) {
        this.drawing = drawing;
        this.colours = colours;
        canvas.setManaged(false);
        getChildren().add(canvas);
    }

    void refresh() {
        drawnWidth = -1;
        requestLayout();
    }

    private List<Group> groups(double width) {
        if (width != drawnWidth) {
            drawnWidth = width;
            groups = drawing.apply(width).stream().toList();
        }
        return groups;
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    @Override
    protected double computePrefHeight(double width) {
        return groups(width).stream().mapToDouble(group -> group.bounds().height() - 2 * TRIMMED).sum();
    }

    @Override
    protected void layoutChildren() {
        // The first row of pixels is the line above the bar.
        canvas.relocate(0, 1);
        canvas.paint(groups(getWidth()), List.of(), new Viewport(1, 0, TRIMMED + 1, getWidth(), Math.max(1, getHeight() - 1)),
                colours.get());
    }
}
