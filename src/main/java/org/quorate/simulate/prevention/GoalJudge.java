package org.quorate.simulate.prevention;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.goal.GoalMatrix;

/// Checks the designs that a search for a goal's fix creates. The rules implement it, because simulations cannot use them.
public interface GoalJudge {

    /// Returns the required verdicts.
    GoalMatrix goals(Design design, Facts facts);

    /// Returns the message of an error that the unchanged design does not have.
    Optional<String> addedError(Design changed, Facts facts);

    /// Returns the fixes of the unchanged design's findings, beginning with the findings about some objects.
    Stream<Edit> fixes(Set<ElementId> preferred);
}
