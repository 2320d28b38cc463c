package org.quorate.rules;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.prevention.GoalAdvice;
import org.quorate.simulate.prevention.Prevention;
import org.quorate.simulate.safety.CheckedDesign;

/// Finds the changes that meet the missed goals of a design, as a checker judges it.
public final class GoalFixes {

    /// An overload is the only miss that the simulation does not show.
    private static final GoalAdvice MORE_CAPACITY = new GoalAdvice.NotFound(
            List.of("Add capacity or a node, or reduce the size of the resources, so that they fit after the failure."), Optional.empty());

    private final CheckedDesign unchanged;

    public GoalFixes(Checker checker, Design design, Facts facts) {
        unchanged = DesignCheck.of(checker, design, checker.goalSearch(design, facts).whatIf().facts());
    }

    /// Prefers changes that also cover the alike services in the same row of the matrix.
    ///
    /// @return empty if the service does not miss this goal
    public Optional<GoalAdvice> meeting(String service, FailureKind kind) {
        GoalMatrix matrix = unchanged.simulatedGoals();
        return matrix.cell(service, kind).filter(cell -> cell.is(GoalVerdict.NOT_MET)).map(cell -> {
            List<GoalCell> alike =
                    matrix.rows().stream().filter(row -> row.services().contains(cell.service())).findFirst().orElseThrow().cells(kind);
            Prevention prevention = Prevention.of(unchanged);
            GoalAdvice forAll = prevention.meeting(alike);
            return forAll instanceof GoalAdvice.Found || alike.size() == 1 ? forAll : prevention.meeting(List.of(cell));
        }).or(() -> unchanged.goals().cell(service, kind).filter(cell -> cell.is(GoalVerdict.NOT_MET)).map(_ -> MORE_CAPACITY));
    }
}
