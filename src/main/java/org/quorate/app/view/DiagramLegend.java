package org.quorate.app.view;

import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.Supplier;
import javafx.geometry.Orientation;
import javafx.scene.control.Hyperlink;
import javafx.scene.layout.Region;
import org.quorate.app.view.canvas.paint.Colours;
import org.quorate.app.view.canvas.paint.ListCanvas;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.sketch.LegendRows;

/// Shows the legend of a diagram, in as many rows as its width requires. More than two rows appear only on request.
final class DiagramLegend extends Region {

    /// The part of a legend's upper and lower margin that only exported pictures need.
    private static final double TRIMMED = 5;
    private static final double FOLDED_HEIGHT = LegendRows.height(2) - 2 * TRIMMED;
    private static final double LINK_WIDTH = 48;

    private final ListCanvas canvas = new ListCanvas();
    private final DoubleFunction<Optional<Group>> drawing;
    private final Supplier<Colours> colours;
    private final Hyperlink more = new Hyperlink("More");
    private boolean isUnfolded;
    private boolean isLong;
    private double drawnWidth = -1;
    private List<Group> groups = List.of();

    /// @param drawing draws the legend for a width
    DiagramLegend(DoubleFunction<Optional<Group>> drawing, Supplier<Colours> colours) {
        this.drawing = drawing;
        this.colours = colours;
        canvas.setManaged(false);
        more.setId("legend-more");
        more.setAccessibleText("Show or hide the rest of the legend");
        more.setManaged(false);
        more.setOnAction(_ -> toggle());
        getChildren().addAll(canvas, more);
    }

    private void toggle() {
        isUnfolded = !isUnfolded;
        more.setText(isUnfolded ? "Less" : "More");
        requestLayout();
    }

    void refresh() {
        drawnWidth = -1;
        requestLayout();
    }

    private List<Group> groups(double width) {
        if (width != drawnWidth) {
            drawnWidth = width;
            groups = drawing.apply(width).stream().toList();
            isLong = height(groups) > FOLDED_HEIGHT;
            if (isLong) {
                groups = drawing.apply(Math.max(1, width - LINK_WIDTH)).stream().toList();
            }
        }
        return groups;
    }

    private static double height(List<Group> legend) {
        return legend.stream().mapToDouble(group -> group.bounds().height() - 2 * TRIMMED).sum();
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    @Override
    protected double computePrefHeight(double width) {
        double whole = height(groups(width));
        return isUnfolded ? whole : Math.min(whole, FOLDED_HEIGHT);
    }

    @Override
    protected void layoutChildren() {
        // The first row of pixels is the line above the bar.
        canvas.relocate(0, 1);
        canvas.paint(groups(getWidth()), List.of(), new Viewport(1, 0, TRIMMED + 1, getWidth(), Math.max(1, getHeight() - 1)),
                colours.get());
        more.setVisible(isLong);
        more.autosize();
        more.relocate(getWidth() - LINK_WIDTH, Math.rint(getHeight() - FOLDED_HEIGHT / 4 - more.getHeight() / 2 - 1));
    }
}
