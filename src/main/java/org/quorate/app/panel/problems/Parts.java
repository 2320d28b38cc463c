package org.quorate.app.panel.problems;

import java.util.ArrayList;
import java.util.List;
import javafx.geometry.Orientation;
import javafx.geometry.Rectangle2D;
import javafx.scene.layout.Region;

/// Parts side by side. Where that is too narrow the last one is below the others, and where it is narrower still each stands alone.
final class Parts extends Region {

    private static final double WIDE = 900;
    private static final double NARROW = 600;
    private static final double GAP = 16;

    private final List<? extends Region> parts;
    private final double[] shares;

    /// @param shares of the width, side by side
    Parts(List<? extends Region> parts, double... shares) {
        this.parts = List.copyOf(parts);
        this.shares = shares.clone();
        getStyleClass().add("finding-parts");
        getChildren().addAll(parts);
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    /// the parts of each row, by number
    private List<List<Integer>> rows(double width) {
        return width >= WIDE ? List.of(List.of(0, 1, 2)) : width >= NARROW ? List.of(List.of(0, 1), List.of(2))
                : List.of(List.of(0), List.of(1), List.of(2));
    }

    /// Where each part stands in a width.
    private List<Rectangle2D> places(double inside) {
        List<Rectangle2D> places = new ArrayList<>();
        double y = 0;
        for (List<Integer> row : rows(inside)) {
            double all = row.stream().mapToDouble(part -> shares[part]).sum();
            double free = inside - GAP * (row.size() - 1);
            double height =
                    row.stream().mapToDouble(part -> parts.get(part).prefHeight(Math.floor(free * shares[part] / all))).max().orElse(0);
            double x = 0;
            for (int part : row) {
                double width = Math.floor(free * shares[part] / all);
                places.add(new Rectangle2D(x, y, Math.max(0, width), height));
                x += width + GAP;
            }
            y += height + GAP;
        }
        return places;
    }

    @Override
    protected double computePrefHeight(double width) {
        double inside = (width < 0 ? getWidth() : width) - snappedLeftInset() - snappedRightInset();
        return snappedTopInset() + places(inside).getLast().getMaxY() + snappedBottomInset();
    }

    @Override
    protected double computeMinHeight(double width) {
        return computePrefHeight(width);
    }

    @Override
    protected void layoutChildren() {
        List<Rectangle2D> places = places(getWidth() - snappedLeftInset() - snappedRightInset());
        for (int i = 0; i < places.size(); i++) {
            Rectangle2D place = places.get(i);
            parts.get(i).resizeRelocate(snappedLeftInset() + place.getMinX(), snappedTopInset() + place.getMinY(), place.getWidth(),
                    place.getHeight());
        }
    }
}
