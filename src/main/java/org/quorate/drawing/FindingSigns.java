package org.quorate.drawing;

import java.util.List;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Shape;

/// Dims the signs of errors and warnings in a finished diagram, while a newer check is pending.
public final class FindingSigns {

    private FindingSigns() {
    }

    public static Group dimmed(Group group) {
        List<Shape> shapes = group.shapes().stream().map(shape -> isSign(shape) ? Emphasis.faded(shape) : shape).toList();
        return new Group(group.id(), group.name(), group.layer(), group.bounds(), shapes);
    }

    private static boolean isSign(Shape shape) {
        return shape instanceof Shape.Glyph glyph && (glyph.icon() == Icon.ERROR || glyph.icon() == Icon.WARNING);
    }
}
