package org.quorate.app.panel.inspector.resource;

import javafx.geometry.Orientation;
import javafx.scene.layout.Region;

/// Shows two parts side by side. If the first part would be cut, the second moves to the right end of the next line.
final class WrappingLine extends Region {

    private static final double GAP = 5;
    private static final double BELOW = 3;

    private final Region first;
    private final Region second;

    WrappingLine(Region first, Region second) {
        this.first = first;
        this.second = second;
        getChildren().addAll(first, second);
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
    protected double computeMinHeight(double width) {
        return computePrefHeight(width);
    }

    @Override
    protected double computePrefHeight(double width) {
        return fits(width) ? Math.max(first.prefHeight(-1), secondHeight()) : first.prefHeight(-1) + BELOW + secondHeight();
    }

    @Override
    protected void layoutChildren() {
        double width = second.prefWidth(-1);
        boolean fits = fits(getWidth());
        first.resizeRelocate(0, 0, fits ? getWidth() - width - GAP : getWidth(), first.prefHeight(-1));
        second.resizeRelocate(getWidth() - width, fits ? 0 : first.prefHeight(-1) + BELOW, width, secondHeight());
    }

    private double secondHeight() {
        return second.prefHeight(second.prefWidth(-1));
    }

    private boolean fits(double width) {
        return width < 0 || first.prefWidth(-1) + GAP + second.prefWidth(-1) <= width;
    }
}
