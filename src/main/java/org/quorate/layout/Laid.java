package org.quorate.layout;

import java.util.List;

/// A box with its size and its children at their places relative to it.
///
/// @param width includes the margin of the box's [Cabling]
/// @param top   in a place, where the contents below its switches and trunks begin
record Laid(Box box, double width, double height, List<Child> children, boolean compact, double top) {

    Laid(Box box, double width, double height, List<Child> children, boolean compact) {
        this(box, width, height, children, compact, 0);
    }

    record Child(Laid laid, double x, double y) {

        double right() {
            return x + laid.width;
        }

        double bottom() {
            return y + laid.height;
        }

        Rect rect() {
            return new Rect(x, y, laid.width, laid.height);
        }
    }

    static Laid leaf(Box box, double width, double height) {
        return new Laid(box, width, height, List.of(), false);
    }
}
