package org.quorate.rules;

import java.util.List;
import org.quorate.simulate.goal.GoalMatrix;

/// The answer of a [DesignCheck].
///
/// @param result the findings of the rules, and those about the goals and scenarios of the matrix
public record Assessment(DesignCheck check, GoalMatrix goals, CheckResult result) {

    /// Groups the findings by what is to be corrected. Each call tries the fixes again.
    public List<Cause> causes() {
        return Cause.of(check.checker(), check.design(), result);
    }

    /// Returns the verdict on the goals for the header of a script.
    public List<String> goalSummary() {
        return GoalSummary.lines(goals, result);
    }
}
