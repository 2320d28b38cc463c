package org.quorate.export.svg;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.quorate.analysis.Facts;
import org.quorate.drawing.goals.GoalOverview;
import org.quorate.drawing.goals.GoalsDrawing;
import org.quorate.export.ExportOptions;
import org.quorate.export.FittedPicture;
import org.quorate.export.PictureArea;
import org.quorate.export.ViewPicture;
import org.quorate.model.Design;

/// Draws the Goals view.
///
/// @param overview is asked when the picture is drawn, which the window does in the background
public record GoalsPicture(Supplier<GoalOverview> overview) implements ViewPicture {

    @Override
    public Drawn draw(Design design, Facts facts, ExportOptions options) {
        GoalOverview verdicts = overview.get();
        return new Drawn(GoalsDrawing.of(verdicts), verdicts.matrix().headline());
    }

    @Override
    public FittedPicture fit(Design design, Facts facts, ExportOptions options, PictureArea area) {
        return FittedPicture.of(GoalsDrawing.of(overview.get()), List.of(), Optional.empty(), area);
    }
}
