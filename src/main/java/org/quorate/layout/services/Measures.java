package org.quorate.layout.services;

import org.quorate.layout.Rect;

/// Supplies the sizes that depend on fonts and on the contents of boxes.
public interface Measures {

    double width(Vertex box);

    double height(Vertex box);

    double labelWidth(Edge edge);

    /// Returns the space that a lane needs below its boxes, at the origin.
    Rect foot(Lane lane);
}
