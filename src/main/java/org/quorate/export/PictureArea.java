package org.quorate.export;

import org.quorate.layout.Rect;

/// The room for a [FittedPicture], in pixels.
///
/// @param leastText the font size from which a text counts as readable
/// @param frames    whether a what-if step may omit the objects that it does not affect
public record PictureArea(Rect bounds, double leastText, boolean frames) {

    /// A small design is enlarged no further.
    private static final double LARGEST_TEXT = 2.2;
    private static final double USUAL_TEXT = 10;

    /// Returns the factor at which a drawing fills the area.
    double scale(Rect drawing) {
        double filling = Math.min(bounds.width() / Math.max(1, drawing.width()), bounds.height() / Math.max(1, drawing.height()));
        return Math.min(filling, LARGEST_TEXT * leastText / USUAL_TEXT);
    }

    /// Returns the zoom of the Hardware view whose smallest text is readable when the drawing fills the area.
    double zoom(Rect drawing) {
        return Math.min(1, scale(drawing) * USUAL_TEXT / leastText);
    }

    PictureArea withLargerText(double factor) {
        return new PictureArea(bounds, leastText * factor, frames);
    }

    PictureArea shortened(double height) {
        return new PictureArea(new Rect(bounds.x(), bounds.y(), bounds.width(), Math.max(1, bounds.height() - height)), leastText, frames);
    }
}
