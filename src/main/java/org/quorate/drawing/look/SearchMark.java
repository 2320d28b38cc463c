package org.quorate.drawing.look;

import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Box;
import org.quorate.layout.Placed;

/// Marks a box that matches a search.
public final class SearchMark {

    private SearchMark() {
    }

    /// Around the box; thin and low for a service seen from afar, which stands close below a name.
    public static Shape.Frame frame(Placed placed, View view) {
        return placed.kind() == Box.Kind.SERVICE && !view.isFull()
                ? new Shape.Frame(placed.bounds(), Token.ACCENT, 1)
                : new Shape.Frame(placed.bounds().grown(2 / view.zoom()), Token.ACCENT, 2);
    }
}
