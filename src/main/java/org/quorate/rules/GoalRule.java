package org.quorate.rules;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Counterexample;
import org.quorate.finding.Finding;
import org.quorate.model.Settings;
import org.quorate.simulate.goal.GoalMatrix;

/// A rule that reports the verdicts of a [GoalMatrix]. The matrix needs many simulations, so only [DesignCheck#assess] applies the rule.
public interface GoalRule extends Rule {

    /// A problem with its evidence.
    ///
    /// @param waiver present if the matrix has accepted it
    record Miss(Problem problem, Counterexample counterexample, Optional<Settings.Waiver> waiver) {
    }

    /// Returns the open and the accepted misses.
    ///
    /// @param others the open findings of the other rules
    List<Miss> misses(Facts facts, GoalMatrix matrix, List<Finding> others, Rules known);

    /// Returns the reasons for unknown verdicts.
    List<CheckResult.Unjudged> unknown(GoalMatrix matrix);

    @Override
    default Stream<Problem> check(Facts facts) {
        return Stream.empty();
    }
}
