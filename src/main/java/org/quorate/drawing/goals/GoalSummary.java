package org.quorate.drawing.goals;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.simulate.goal.GoalGap;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.ScenarioVerdict;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Words the lines above and below a goal matrix.
public record GoalSummary(GoalMatrix matrix) {

    private static final int NAMED = 5;

    /// Names the failures that miss a goal, and the reason for an unknown verdict. It can be empty.
    public String causes() {
        List<String> failures = matrix.misses().stream().filter(GoalMiss::isOpen).map(miss -> miss.trial().failure().phrase()).distinct()
                .toList();
        List<String> gaps = matrix.required().stream().filter(cell -> cell.is(GoalVerdict.UNKNOWN)).flatMap(cell -> cell.gap().stream())
                .map(GoalGap::label).distinct().toList();
        List<String> sentences = new ArrayList<>();
        if (!failures.isEmpty()) {
            sentences.add("%s: %s.".formatted(Count.form(failures.size(), "Cause", "Causes"), Names.first(failures, NAMED)));
        }
        if (!gaps.isEmpty()) {
            sentences.add("Some goals cannot be decided: %s.".formatted(Names.first(gaps, NAMED)));
        }
        return String.join(" ", sentences);
    }

    public String scenarios() {
        long met = matrix.scenarios().stream().filter(each -> each.verdict() == GoalVerdict.MET).count();
        return matrix.scenarios().isEmpty() ? "None saved" : "%d of %d as expected".formatted(met, matrix.scenarios().size());
    }

    public Optional<GoalVerdict> scenarioVerdict() {
        return matrix.scenarios().stream().map(ScenarioVerdict::verdict).min(Comparator.naturalOrder());
    }
}
