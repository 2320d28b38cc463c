package org.quorate.simulate.comparison;

import java.util.Optional;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.ScenarioVerdict;

/// The verdicts of a saved scenario in two designs.
///
/// @param old empty: the scenario is new
public record ScenarioChange(Optional<ScenarioVerdict> old, ScenarioVerdict now) {

    /// Returns a negative number if the verdict is worse.
    public int direction() {
        return now.verdict().compareTo(old.map(ScenarioVerdict::verdict).orElse(GoalVerdict.MET));
    }
}
