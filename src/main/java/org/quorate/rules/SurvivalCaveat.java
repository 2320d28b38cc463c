package org.quorate.rules;

import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.model.FailureKind;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalColumn;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.GoalFinding;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalVerdict;

/// The reason why a goal would not be met, although services recover in the simulation: a condition, a finding or an accepted risk.
///
/// @param text one sentence
public record SurvivalCaveat(GoalVerdict verdict, String text) {

    /// Returns the gravest one for the kinds of some failures.
    ///
    /// @param shown a matrix of the check
    public static Optional<SurvivalCaveat> of(DesignCheck check, GoalMatrix shown, Predicate<GoalFailure> failures) {
        Set<FailureKind> kinds = shown.columns().stream().filter(column -> column.failures().stream().anyMatch(failures))
                .map(GoalColumn::kind).collect(Collectors.toSet());
        return shown.cells().stream().filter(cell -> kinds.contains(cell.kind())).flatMap(cell -> of(check, cell).stream())
                .min(Comparator.comparing(SurvivalCaveat::verdict));
    }

    /// Outages and missed goals are reported as such.
    private static Optional<SurvivalCaveat> of(DesignCheck check, GoalCell shown) {
        if ((shown.hasOutage() || !shown.misses().isEmpty()) && !shown.is(GoalVerdict.UNKNOWN)) {
            return Optional.empty();
        }
        GoalCell asGoal =
                shown.mustSurvive() ? shown : check.ifRequired(shown.kind()).cell(shown.service().name(), shown.kind()).orElseThrow();
        return asGoal.verdict().filter(verdict -> verdict != GoalVerdict.MET).map(verdict -> new SurvivalCaveat(verdict, text(asGoal,
                shown)));
    }

    private static String text(GoalCell asGoal, GoalCell shown) {
        if (asGoal.is(GoalVerdict.ACCEPTED)) {
            return "Not promised, because a risk is accepted.";
        }
        if (!asGoal.isConditional()) {
            return "The result is uncertain (%s).".formatted(asGoal.finding().map(GoalFinding::label).orElseGet(asGoal::detail));
        }
        // The conditions of a goal are listed with its verdict.
        return shown.isConditional() ? "Promised only under conditions."
                : "This holds %s.".formatted(Assumption.onlyIf(asGoal.conditions().stream().filter(Assumption::isOpen).toList()));
    }
}
