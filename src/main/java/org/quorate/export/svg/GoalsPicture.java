package org.quorate.export.svg;

import java.util.function.Supplier;
import org.quorate.analysis.Facts;
import org.quorate.drawing.goals.GoalsDrawing;
import org.quorate.export.ExportOptions;
import org.quorate.export.ViewPicture;
import org.quorate.model.Design;
import org.quorate.simulate.goal.GoalMatrix;

/// Draws the Goals view.
///
/// @param matrix is asked when the picture is drawn, which the window does in the background
public record GoalsPicture(Supplier<GoalMatrix> matrix) implements ViewPicture {

    @Override
    public Drawn draw(Design design, Facts facts, ExportOptions options) {
        GoalMatrix verdicts = matrix.get();
        return new Drawn(GoalsDrawing.of(verdicts, facts), verdicts.headline());
    }
}
