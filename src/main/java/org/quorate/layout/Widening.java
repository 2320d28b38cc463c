package org.quorate.layout;

import java.util.ArrayList;
import java.util.List;

/// Stretches an arrangement horizontally, so that a picture with spare width has more room for names.
public final class Widening {

    private Widening() {
    }

    /// @param factor at least 1
    public static Arrangement of(Arrangement narrow, double factor) {
        return Packing.arrange(narrow.containment(), laid(narrow.find(BoxId.ROOT).orElseThrow(), narrow, factor));
    }

    private static Laid laid(Placed placed, Arrangement narrow, double factor) {
        List<Laid.Child> children = new ArrayList<>();
        for (Placed child : narrow.children(placed.id())) {
            double x = Math.floor(narrow.relative(child).x() * factor);
            children.add(new Laid.Child(laid(child, narrow, factor), x, narrow.relative(child).y()));
        }
        return new Laid(placed.box(), Math.floor(placed.footprint().width() * factor), placed.bounds().height(), children,
                placed.compact());
    }
}
