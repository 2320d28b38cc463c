package org.quorate.diff;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.finding.Severity;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.model.Resource;
import org.quorate.simulate.comparison.CellChange;
import org.quorate.simulate.comparison.ResultComparison;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalColumn;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.ServiceEffects;
import org.quorate.simulate.sweep.EffectReader;
import org.quorate.simulate.sweep.SingleFailures;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.impact.ServiceEffect.State;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Finds the cells of the matrix that get worse, with or without goals. This includes the results that need a move first.
final class WorseResults {

    /// The start of the keys of these consequences.
    static final String KEY = "result ";
    private static final int NAMED = 3;

    /// A way to get worse. A cell is reported with the first that applies, and with the loss of data.
    private enum Aspect {
        OUTAGE, INSTANCES, TIME, RESTARTS, DATA;

        /// The higher, the worse.
        long of(ServiceEffect effect) {
            return switch (this) {
                case OUTAGE -> List.of(State.values()).indexOf(effect.state());
                case INSTANCES -> -effect.instances();
                case TIME -> effect.downtime().map(Downtime::seconds).orElse(-1L);
                case RESTARTS -> -effect.uninterrupted();
                case DATA -> effect.mayLoseData() ? 1 : 0;
            };
        }

        Optional<GoalTrial> worst(GoalCell cell) {
            return Stream.concat(cell.worst().stream(), cell.trials().stream())
                    .max(Comparator.comparingLong((GoalTrial trial) -> of(trial.effect())).thenComparing(GoalTrial.BY_IMPACT));
        }
    }

    /// @param trial the worst of the later cell
    private record Change(Aspect aspect, GoalCell old, GoalCell now, GoalTrial trial) {

        ServiceEffect before() {
            return aspect.worst(old).map(GoalTrial::effect).orElse(ServiceEffect.of(State.SERVES, old.service().instances()));
        }

        long increase(ServiceEffect effect) {
            return aspect.of(effect) - aspect.of(before());
        }

        /// All longer recoveries are one consequence, because a timeout changes those of many services.
        String key() {
            return KEY + aspect + (aspect == Aspect.TIME ? "" : " " + now.service().name());
        }

        Severity severity() {
            boolean isGrave = switch (aspect) {
                case OUTAGE -> !before().isDown() || trial.effect().state() == State.TWO_WRITERS;
                case INSTANCES -> increase(trial.effect()) > Math.max(0, old.service().instances() - now.service().instances());
                case TIME, RESTARTS -> false;
                case DATA -> true;
            };
            return isGrave ? Severity.WARNING : Severity.INFO;
        }
    }

    private final Map<String, List<Change>> byKey = new LinkedHashMap<>();

    /// @param reported the other consequences, which are not repeated
    WorseResults(ResultComparison results, GoalMatrix before, GoalMatrix after, List<Consequence> reported) {
        List<Consequence> worse = reported.stream().filter(Consequence::isRegression).toList();
        Set<String> keys = worse.stream().map(Consequence::key).collect(Collectors.toSet());
        Set<ElementId> missing =
                worse.stream().filter(Consequence::isOfGoals).flatMap(each -> each.subjects().stream()).collect(Collectors.toSet());
        Set<FailureKind> simulated =
                before.columns().stream().filter(column -> !column.failures().isEmpty()).map(GoalColumn::kind).collect(Collectors.toSet());
        for (CellChange cells : results.cells(before, after)) {
            GoalCell now = cells.now();
            GoalCell old = cells.old().filter(cell -> cell.service().instances() > 0).orElse(null);
            if (old != null) {
                boolean isDown = Stream.of(old, now).flatMap(cell -> cell.trials().stream()).anyMatch(trial -> trial.effect().isDown());
                Stream<Aspect> aspects = isDown || !simulated.contains(now.kind()) ? Stream.of(Aspect.OUTAGE)
                        : Stream.of(Aspect.OUTAGE, Aspect.INSTANCES, Aspect.TIME, Aspect.RESTARTS);
                boolean missesGoal = now.is(GoalVerdict.NOT_MET) && missing.contains(now.service().resource().id());
                aspects.flatMap(aspect -> change(aspect, old, now).stream()).findFirst()
                        .filter(change -> !missesGoal && !isSingleFailure(change.trial(), keys)).ifPresent(this::add);
                change(Aspect.DATA, old, now).ifPresent(this::add);
            }
        }
    }

    /// Returns the kinds for which the earlier design must be searched. A cell cannot be worse if its worst result is an outage that the
    /// earlier design has in its start state too.
    static List<FailureKind> kindsInQuestion(SingleFailures before, GoalMatrix after) {
        Set<Event> known = Set.copyOf(before.events());
        Set<FailureKind> kinds = EnumSet.noneOf(FailureKind.class);
        for (GoalCell cell : after.cells()) {
            Aspect.OUTAGE.worst(cell).ifPresent(trial -> {
                List<Event> events = trial.failure().events();
                ServiceEffect old = known.containsAll(events) ? before.result(events).effects().get(cell.service().name()) : null;
                if (old == null || !trial.effect().isDown() || old.state() != trial.effect().state() || cell.mayLoseData()) {
                    kinds.add(cell.kind());
                }
            });
        }
        return List.copyOf(kinds);
    }

    /// The earlier results have no overloads. The comparisons of findings and verdicts report a new one.
    private static Optional<Change> change(Aspect aspect, GoalCell old, GoalCell now) {
        return aspect.worst(now).filter(trial -> aspect == Aspect.DATA || trial.effect().state() != State.OVERLOADED)
                .map(trial -> new Change(aspect, old, now, trial)).filter(each -> each.increase(each.trial().effect()) > 0);
    }

    /// Whether the comparison of the start states has already reported an outage.
    private static boolean isSingleFailure(GoalTrial trial, Set<String> reported) {
        return trial.preparation().isEmpty() && trial.effect().isDown() && trial.effect().state() != State.TWO_WRITERS
                && reported.contains(Consequence.OF_SINGLE + trial.failure().name());
    }

    private void add(Change change) {
        byKey.computeIfAbsent(change.key(), _ -> new ArrayList<>()).add(change);
    }

    List<Consequence> consequences() {
        return byKey.values().stream().map(WorseResults::consequence).toList();
    }

    private static Change shown(List<Change> changes) {
        return Collections.min(changes,
                Comparator.comparing(Change::severity).thenComparingLong(each -> -each.increase(each.trial().effect())));
    }

    private static Consequence consequence(List<Change> changes) {
        Change shown = shown(changes);
        List<Resource> services = changes.stream().map(each -> each.now().service().resource()).distinct().toList();
        String kinds = changes.stream().map(each -> each.now().kind()).distinct().sorted().map(FailureKind::word)
                .collect(Collectors.joining(", "));
        String subject = switch (shown.aspect()) {
            case OUTAGE -> "Availability";
            case INSTANCES, RESTARTS -> "Instances";
            case TIME -> "Recovery time";
            case DATA -> "Data";
        };
        String topic = "%s of %s (%s)".formatted(subject, Names.listed(services.stream().map(Resource::name).toList(), NAMED), kinds);
        String before = shown.aspect() == Aspect.DATA ? ""
                : shown.aspect().worst(shown.old()).map(trial -> text(shown.aspect(), shown.old(), trial)).orElse("no outage");
        return new Consequence(shown.key(), topic, Optional.of(shown.severity()), before, text(shown.aspect(), shown.now(), shown.trial()),
                services.stream().map(Resource::id).toList(), false, Optional.empty(), KEY + shown.aspect() + shown.severity() + kinds);
    }

    private static String text(Aspect aspect, GoalCell cell, GoalTrial trial) {
        ServiceEffect effect = trial.effect();
        String condition = GoalChanges.condition(trial);
        if (aspect == Aspect.DATA) {
            return "Committed data may now be lost%s.".formatted(condition);
        }
        if (aspect == Aspect.INSTANCES || aspect == Aspect.RESTARTS) {
            int count = aspect == Aspect.INSTANCES ? effect.instances() : effect.uninterrupted();
            String verb = aspect == Aspect.INSTANCES ? Count.form(count, "remains", "remain") : Count.form(count, "continues", "continue");
            return "%d of %s %s%s".formatted(count, Count.of(cell.service().instances(), "instance"), verb, condition);
        }
        return trial.service() + " " + effect.downtime().map(time -> "is down for about %d s%s".formatted(time.seconds(), time.addition()))
                .orElse(effect.state().text(1)) + condition;
    }

    /// Whether another design has a consequence too. Only its worst trial is repeated, which is much faster than a search.
    boolean remains(Consequence consequence, WhatIf whatIf) {
        Change shown = shown(Objects.requireNonNull(byKey.get(consequence.key())));
        GoalTrial trial = shown.trial();
        int usual = new EffectReader(whatIf).usualInstances(trial.service());
        try {
            List<Outcome> steps = whatIf.play(whatIf.words().instants(trial.steps().isEmpty() ? List.of(List.of()) : trial.steps()));
            ServiceEffect unaffected = ServiceEffect.of(usual > 0 ? State.SERVES : State.STOPS, usual);
            return shown.increase(new ServiceEffects(whatIf).after(steps).getOrDefault(trial.service(), unaffected)) > 0;
        } catch (UnclearEventException objectIsMissing) {
            return false;
        }
    }
}
