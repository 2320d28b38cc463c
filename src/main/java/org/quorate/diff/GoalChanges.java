package org.quorate.diff;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.quorate.finding.Severity;
import org.quorate.simulate.comparison.CellChange;
import org.quorate.simulate.comparison.ResultComparison;
import org.quorate.simulate.comparison.ScenarioChange;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalService;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.goal.ScenarioVerdict;

/// Words the verdicts that differ in two designs. Deleting a missed goal is no improvement, and neither is adding one that is met.
///
/// @param severities applies the settings to the usual severity of a rule; empty: the rule is disabled
record GoalChanges(ResultComparison results, GoalMatrix before, GoalMatrix after,
        BiFunction<String, Severity, Optional<Severity>> severities) {

    /// The start of the keys of these consequences.
    static final String KEY = "goal ";

    private static Severity severity(CellChange change) {
        GoalCell now = change.now();
        boolean isGoal = now.requirement().filter(Requirement::isGoal).isPresent();
        if (now.is(GoalVerdict.NOT_MET)) {
            return isGoal ? Severity.ERROR : Severity.WARNING;
        }
        return now.is(GoalVerdict.UNKNOWN) && isGoal ? Severity.WARNING : Severity.INFO;
    }

    List<Consequence> consequences() {
        Map<String, List<CellChange>> byService = results.cells(before, after).stream()
                .collect(Collectors.groupingBy(change -> change.now().service().name(), LinkedHashMap::new, Collectors.toList()));
        List<Consequence> all = new ArrayList<>();
        // A list shows the first of similar consequences, so that is the worst.
        Comparator<List<CellChange>> byWorst =
                Comparator.comparing(own -> own.stream().filter(each -> each.direction() != 0).map(CellChange::now)
                        .max(GoalCell.BY_RESULT).orElse(null), Comparator.nullsFirst(GoalCell.BY_RESULT));
        for (List<CellChange> changes : byService.values().stream().sorted(byWorst.reversed()).toList()) {
            ofVerdicts(changes.stream().filter(each -> each.direction() < 0).toList(), true).ifPresent(all::add);
            ofVerdicts(changes.stream().filter(each -> each.direction() > 0).toList(), false).ifPresent(all::add);
        }
        results.scenarios(before, after).forEach(scenario -> ofScenario(scenario).ifPresent(all::add));
        return all;
    }

    private Optional<Consequence> ofVerdicts(List<CellChange> changes, boolean isWorse) {
        Comparator<CellChange> worstFirst =
                Comparator.comparing(GoalChanges::severity).thenComparing(CellChange::now, GoalCell.BY_RESULT.reversed());
        Optional<GoalCell> worstBefore =
                changes.stream().flatMap(each -> each.old().stream()).filter(cell -> cell.verdict().isPresent()).max(GoalCell.BY_RESULT);
        return changes.stream().min(worstFirst).filter(shown -> severities.apply(GoalMiss.RULE, severity(shown)).isPresent())
                .map(shown -> {
                    GoalService service = shown.now().service();
                    String kinds = changes.stream().map(each -> each.now().kind().word()).distinct().collect(Collectors.joining(", "));
                    Optional<Severity> severity = shown.now().is(GoalVerdict.NOT_MET) ? severities.apply(GoalMiss.RULE, severity(shown))
                            : Optional.of(severity(shown)).filter(_ -> isWorse);
                    return new Consequence(KEY + isWorse + " " + shown.now().verdict() + service.name(),
                            "Goal of %s (%s)".formatted(service.name(), kinds),
                            severity,
                            worstBefore.map(GoalChanges::text).orElse("no goal"), text(shown.now()),
                            List.of(service.resource().id()), false, Optional.empty(), KEY + severity + shown.now().verdict() + kinds);
                });
    }

    private static String text(GoalCell cell) {
        String verdict = cell.verdict().orElseThrow().text();
        if (cell.is(GoalVerdict.UNKNOWN)) {
            return verdict + cell.gap().map(gap -> ": " + gap.label()).orElse("");
        }
        return "%s: %s%s%s".formatted(verdict, cell.value().toLowerCase(Locale.ROOT), cell.worst().map(GoalChanges::condition).orElse(""),
                cell.requirement().flatMap(Requirement::within).map("; the goal is %d s"::formatted).orElse(""));
    }

    static String condition(GoalTrial trial) {
        return trial.failure().events().isEmpty() && trial.preparation().isEmpty() ? " even without a failure"
                : " if " + trial.failure().phrase() + trial.condition();
    }

    private Optional<Consequence> ofScenario(ScenarioChange change) {
        ScenarioVerdict now = change.now();
        String name = now.scenario().name();
        int direction = change.direction();
        Optional<Severity> ofMiss = severities.apply(ScenarioVerdict.RULE, Severity.WARNING);
        if (direction == 0 || ofMiss.isEmpty()) {
            return Optional.empty();
        }
        Severity severity = now.verdict() == GoalVerdict.NOT_MET ? ofMiss.get() : Severity.INFO;
        return Optional.of(new Consequence(KEY + "scenario " + name, "Scenario \"%s\"".formatted(name),
                Optional.of(severity).filter(_ -> direction < 0), change.old().map(GoalChanges::text).orElse("no such scenario"), text(now),
                List.of()));
    }

    private static String text(ScenarioVerdict result) {
        return result.verdict().text() + (result.problems().isEmpty() ? "" : ". " + String.join(" ", result.problems()));
    }
}
