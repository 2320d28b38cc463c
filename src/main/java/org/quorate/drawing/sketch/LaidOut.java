package org.quorate.drawing.sketch;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.quorate.layout.Rect;
import org.quorate.model.ElementId;

/// A diagram that is laid out automatically and is the same at every zoom.
public interface LaidOut {

    /// the size of the smallest text, in world units
    double SMALLEST_TEXT = 11.5;

    Rect bounds();

    /// Returns the areas that Fit keeps in view if the whole diagram is too large, the most important first. Empty: its upper left corner.
    default List<Rect> landmarks() {
        return List.of();
    }

    /// Returns the area of the visible boxes that show some objects.
    Optional<Rect> boundsOf(Collection<ElementId> ids);
}
