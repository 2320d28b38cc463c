package org.quorate.export;

import org.quorate.analysis.Facts;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.model.Design;

/// Draws one view of a design for a picture. SVG, PNG, PDF and the clipboard all use it.
public interface ViewPicture {

    /// @param description one sentence for a reader who does not see the picture
    record Drawn(DisplayList list, String description) {
    }

    Drawn draw(Design design, Facts facts, ExportOptions options);

    /// Draws the view into an area, folded as far as is needed for readable names.
    FittedPicture fit(Design design, Facts facts, ExportOptions options, PictureArea area);
}
