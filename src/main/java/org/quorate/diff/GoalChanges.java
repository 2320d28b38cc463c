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
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalService;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.goal.ScenarioVerdict;
import org.quorate.simulate.sweep.ServiceEffect;
import org.quorate.simulate.whatif.timeline.Downtime;

/// Compares the verdicts of two designs. Deleting a missed goal is no improvement, and neither is adding one that is met.
///
/// @param severities applies the settings to the usual severity of a rule; empty: the rule is disabled
record GoalChanges(GoalMatrix before, GoalMatrix after, BiFunction<String, Severity, Optional<Severity>> severities) {

    /// The start of the keys of these consequences.
    static final String KEY = "goal ";

    record Change(Optional<GoalCell> old, GoalCell now) {

        /// Returns a negative number if the verdict is worse, or the goal is missed by more.
        int direction() {
            GoalVerdict was = old.flatMap(GoalCell::verdict).orElse(GoalVerdict.MET);
            if (was == GoalVerdict.NOT_MET && now.is(was)) {
                return Math.min(0, Long.compare(downtime(old.orElseThrow()), downtime(now)));
            }
            return now.verdict().orElse(was).compareTo(was);
        }

        private static long downtime(GoalCell missed) {
            return missed.worst().map(GoalTrial::effect).filter(effect -> !effect.isDown()).flatMap(ServiceEffect::downtime)
                    .map(Downtime::seconds).orElse(Long.MAX_VALUE);
        }

        Severity severity() {
            boolean isGoal = now.requirement().filter(Requirement::isGoal).isPresent();
            if (now.is(GoalVerdict.NOT_MET)) {
                return isGoal ? Severity.ERROR : Severity.WARNING;
            }
            return now.is(GoalVerdict.UNKNOWN) && isGoal ? Severity.WARNING : Severity.INFO;
        }
    }

    /// Returns each later cell with the earlier one for the same service and kind.
    static List<Change> cells(GoalMatrix before, GoalMatrix after) {
        Map<String, List<GoalCell>> old = before.cells().stream().collect(Collectors.groupingBy(cell -> cell.service().name()));
        return after.cells().stream().map(cell -> new Change(
                old.getOrDefault(cell.service().name(), List.of()).stream().filter(each -> each.kind() == cell.kind()).findFirst(), cell))
                .toList();
    }

    List<Consequence> consequences() {
        Map<String, List<Change>> byService = cells(before, after).stream()
                .collect(Collectors.groupingBy(change -> change.now.service().name(), LinkedHashMap::new, Collectors.toList()));
        List<Consequence> all = new ArrayList<>();
        // A list shows the first of similar consequences, so that is the worst.
        Comparator<List<Change>> byWorst = Comparator.comparing(own -> own.stream().filter(each -> each.direction() != 0).map(Change::now)
                .max(GoalCell.BY_RESULT).orElse(null), Comparator.nullsFirst(GoalCell.BY_RESULT));
        for (List<Change> changes : byService.values().stream().sorted(byWorst.reversed()).toList()) {
            ofVerdicts(changes.stream().filter(each -> each.direction() < 0).toList(), true).ifPresent(all::add);
            ofVerdicts(changes.stream().filter(each -> each.direction() > 0).toList(), false).ifPresent(all::add);
        }
        after.scenarios().forEach(scenario -> ofScenario(scenario).ifPresent(all::add));
        return all;
    }

    private Optional<Consequence> ofVerdicts(List<Change> changes, boolean isWorse) {
        Comparator<Change> worstFirst = Comparator.comparing(Change::severity).thenComparing(Change::now, GoalCell.BY_RESULT.reversed());
        Optional<GoalCell> worstBefore =
                changes.stream().flatMap(each -> each.old.stream()).filter(cell -> cell.verdict().isPresent()).max(GoalCell.BY_RESULT);
        return changes.stream().min(worstFirst).filter(shown -> severities.apply(GoalMiss.RULE, shown.severity()).isPresent())
                .map(shown -> {
                    GoalService service = shown.now.service();
                    String kinds = changes.stream().map(each -> each.now.kind().word()).collect(Collectors.joining(", "));
                    Optional<Severity> severity = shown.now.is(GoalVerdict.NOT_MET) ? severities.apply(GoalMiss.RULE, shown.severity())
                            : Optional.of(shown.severity()).filter(_ -> isWorse);
                    return new Consequence(KEY + isWorse + " " + shown.now.verdict() + service.name(),
                            "Goal of %s (%s)".formatted(service.name(), kinds),
                            severity,
                            worstBefore.map(GoalChanges::text).orElse("no goal"), text(shown.now),
                            List.of(service.resource().id()), false, Optional.empty(), KEY + severity + shown.now.verdict() + kinds);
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

    private Optional<Consequence> ofScenario(ScenarioVerdict now) {
        String name = now.scenario().name();
        List<ScenarioVerdict> named = before.scenarios().stream().filter(each -> each.scenario().name().equals(name)).toList();
        Optional<ScenarioVerdict> old = named.stream().min(Comparator.comparing(each -> !each.scenario().equals(now.scenario())));
        int direction = now.verdict().compareTo(old.map(ScenarioVerdict::verdict).orElse(GoalVerdict.MET));
        Optional<Severity> ofMiss = severities.apply(ScenarioVerdict.RULE, Severity.WARNING);
        if (direction == 0 || ofMiss.isEmpty()) {
            return Optional.empty();
        }
        Severity severity = now.verdict() == GoalVerdict.NOT_MET ? ofMiss.get() : Severity.INFO;
        return Optional.of(new Consequence(KEY + "scenario " + name, "Scenario \"%s\"".formatted(name),
                Optional.of(severity).filter(_ -> direction < 0), old.map(GoalChanges::text).orElse("no such scenario"), text(now),
                List.of()));
    }

    private static String text(ScenarioVerdict result) {
        return result.verdict().text() + (result.problems().isEmpty() ? "" : ". " + String.join(" ", result.problems()));
    }
}
