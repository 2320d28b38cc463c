package org.quorate.drawing.look;

import org.quorate.drawing.shape.Pen;
import org.quorate.layout.Placed;

/// How one kind of box looks.
public interface Look {

    void draw(Placed placed, Pen pen);
}
