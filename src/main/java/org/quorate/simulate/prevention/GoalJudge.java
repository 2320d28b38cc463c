package org.quorate.simulate.prevention;

import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.model.Design;
import org.quorate.simulate.goal.GoalMatrix;

/// Checks the designs that a search for a goal's fix creates. The rules implement it, because simulations cannot use them.
public interface GoalJudge {

    /// Returns the required verdicts.
    GoalMatrix goals(Design design, Facts facts);

    /// Returns the message of an error that the unchanged design does not have.
    Optional<String> addedError(Design changed, Facts facts);
}
