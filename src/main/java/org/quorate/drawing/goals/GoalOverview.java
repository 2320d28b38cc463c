package org.quorate.drawing.goals;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.simulate.goal.AlikeConditions;
import org.quorate.simulate.goal.GoalGap;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.ScenarioVerdict;
import org.quorate.simulate.goal.StoppedServices;
import org.quorate.simulate.goal.cause.CauseChain;
import org.quorate.simulate.goal.search.GoalSearch;
import org.quorate.simulate.goal.search.Premises;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// A goal matrix with the texts that the Goals view shows.
///
/// @param causes sentences on missed and unknown goals, on stopped services without a goal, and on premises; it can be empty
public record GoalOverview(GoalMatrix matrix, GoalTable table, String causes) {

    private static final int NAMED = 3;

    /// Simulates the first counterexamples of the table again, to name their causes.
    public static GoalOverview of(GoalMatrix matrix, Facts facts) {
        return new GoalOverview(matrix, GoalTable.of(matrix, facts), causes(matrix, facts));
    }

    private static String causes(GoalMatrix matrix, Facts facts) {
        Map<String, GoalMiss> byFailure = new LinkedHashMap<>();
        matrix.rows().stream().flatMap(row -> matrix.columns().stream().map(column -> row.cell(column.kind())))
                .flatMap(cell -> cell.misses().stream().limit(1)).filter(GoalMiss::isOpen)
                .forEach(miss -> byFailure.putIfAbsent(miss.trial().failure().name(), miss));
        List<String> clauses = byFailure.values().stream().limit(NAMED)
                .map(miss -> CauseChain.of(GoalSearch.of(facts).whatIf(), miss).clause()).distinct().toList();
        List<String> gaps = matrix.required().stream().filter(cell -> cell.is(GoalVerdict.UNKNOWN) && !cell.isConditional())
                .flatMap(cell -> cell.gap().stream()).map(GoalGap::label).distinct().toList();
        List<String> sentences = new ArrayList<>();
        if (!clauses.isEmpty()) {
            String label = byFailure.size() > NAMED ? "Among the causes" : Count.form(clauses.size(), "Cause", "Causes");
            sentences.add("%s: %s.".formatted(label, String.join("; ", clauses)));
        }
        List<String> conditions = AlikeConditions.openIn(matrix.cells()).stream().map(AlikeConditions::clause).toList();
        if (!conditions.isEmpty()) {
            sentences.add(
                    "Met if %s%s.".formatted(conditions.getFirst(), conditions.size() > 1 ? ", and under the other conditions below" : ""));
        }
        if (!gaps.isEmpty()) {
            sentences.add("Some goals cannot be decided: %s.".formatted(Names.first(gaps, NAMED)));
        }
        new StoppedServices(matrix).summary().ifPresent(sentences::add);
        sentences.addAll(new Premises(facts).of(matrix));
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
