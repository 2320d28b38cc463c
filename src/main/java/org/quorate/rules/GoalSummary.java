package org.quorate.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.finding.Severity;
import org.quorate.simulate.goal.GoalFinding;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.ScenarioVerdict;

/// Words the verdict on a design's goals for a headline or the header of a script.
public final class GoalSummary {

    private GoalSummary() {
    }

    /// Returns one sentence; empty if there are no goals and all scenarios pass.
    public static Optional<String> headline(GoalMatrix matrix) {
        boolean hasVerdict = matrix.verdict().filter(verdict -> verdict != GoalVerdict.MET || !matrix.required().isEmpty()).isPresent();
        return hasVerdict || !matrix.emptyGoals().isEmpty() ? Optional.of(matrix.headline() + ".") : Optional.empty();
    }

    /// Returns the headline, then the missed, unknown and accepted goals. Errors are omitted, because a header lists them anyway.
    ///
    /// @param result that of an [Assessment]
    public static List<String> lines(GoalMatrix matrix, CheckResult result) {
        List<String> lines = new ArrayList<>();
        headline(matrix).ifPresent(lines::add);
        result.findings().stream().filter(each -> each.counterexample().isPresent() && each.severity() != Severity.ERROR)
                .forEach(each -> lines.add("Not met: " + each.message()));
        result.unjudged().stream().filter(each -> List.of(GoalMiss.RULE, ScenarioVerdict.RULE).contains(each.rule()))
                .forEach(each -> lines.add(each.reason()));
        result.muted().stream().filter(each -> each.finding().counterexample().isPresent())
                .forEach(each -> lines.add("Accepted: %s (%s)".formatted(each.finding().message(), each.reason())));
        matrix.cells().stream().flatMap(cell -> cell.finding().stream()).filter(each -> !each.isOpen()).map(GoalFinding::text).distinct()
                .forEach(lines::add);
        return List.copyOf(lines);
    }
}
