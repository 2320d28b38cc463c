package org.quorate.layout;

import java.util.List;
import org.quorate.layout.Laid.Child;

/// The shape at which the automatic layout aims, whatever window or picture shows it.
final class Screen {

    /// Width to height.
    static final double SHAPE = 16.0 / 9;

    private Screen() {
    }

    /// Returns the height of the smallest frame of a shape that holds an area. The lower it is, the larger is the fitted zoom.
    static double heightFor(double width, double height, double shape) {
        return Math.max(width / shape, height);
    }

    static double heightFor(List<Child> boxes) {
        return boxes.stream().map(Child::rect).reduce(Rect::union).map(all -> heightFor(all.width(), all.height(), SHAPE)).orElse(0.0);
    }
}
