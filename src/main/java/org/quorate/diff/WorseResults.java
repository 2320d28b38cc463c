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
import org.quorate.finding.Severity;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.model.Resource;
import org.quorate.simulate.comparison.CellChange;
import org.quorate.simulate.comparison.ResultComparison;
import org.quorate.simulate.comparison.TrialChange;
import org.quorate.simulate.comparison.TrialChange.Aspect;
import org.quorate.simulate.comparison.TrialComparison;
import org.quorate.simulate.goal.GoalCell;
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
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Finds the failures that get worse for a service, with or without goals. This includes the results that need a move first.
final class WorseResults {

    /// The start of the keys of these consequences.
    static final String KEY = "result ";
    private static final int NAMED = 3;

    /// A failure is reported with the first that applies, and with the loss of data.
    private static final List<Aspect> ASPECTS = List.of(Aspect.OUTAGE, Aspect.INSTANCES, Aspect.TIME, Aspect.RESTARTS);

    private final Map<String, List<TrialChange>> byKey = new LinkedHashMap<>();

    /// @param reported the other consequences, which are not repeated
    WorseResults(ResultComparison results, GoalMatrix before, GoalMatrix after, List<Consequence> reported) {
        List<Consequence> worse = reported.stream().filter(Consequence::isRegression).toList();
        Set<String> keys = worse.stream().map(Consequence::key).collect(Collectors.toSet());
        Set<ElementId> missing =
                worse.stream().filter(Consequence::isOfGoals).flatMap(each -> each.subjects().stream()).collect(Collectors.toSet());
        TrialComparison trials = results.trials(before);
        for (CellChange cells : results.cells(before, after)) {
            GoalCell now = cells.now();
            boolean missesGoal = now.is(GoalVerdict.NOT_MET) && missing.contains(now.service().resource().id());
            List<TrialChange> changes = missesGoal ? List.of() : trials.worse(cells, ASPECTS);
            // The same outage after a move is no news.
            boolean isOutageReported = changes.stream().anyMatch(change -> isSingleFailure(change.trial(), keys));
            changes.stream().filter(change -> !isOutageReported || !isPlainOutage(change.trial())).forEach(this::add);
            trials.worse(cells, List.of(Aspect.DATA)).forEach(this::add);
        }
    }

    /// Returns the kinds for which the earlier design must be searched. A failure cannot be worse if it causes an outage that the
    /// earlier design has in its start state too.
    static List<FailureKind> kindsInQuestion(SingleFailures before, GoalMatrix after) {
        Set<Event> known = Set.copyOf(before.events());
        Set<FailureKind> kinds = EnumSet.noneOf(FailureKind.class);
        for (GoalCell cell : after.cells()) {
            for (GoalTrial trial : kinds.contains(cell.kind()) ? List.<GoalTrial>of() : cell.allTrials()) {
                List<Event> events = trial.failure().events();
                boolean mayBeKnown = trial.effect().isDown() && known.containsAll(events) && !cell.mayLoseData();
                ServiceEffect old = mayBeKnown ? before.result(events).effects().get(cell.service().name()) : null;
                if (old == null || old.state() != trial.effect().state()) {
                    kinds.add(cell.kind());
                }
            }
        }
        return List.copyOf(kinds);
    }

    /// Whether the comparison of the start states has already reported an outage.
    private static boolean isSingleFailure(GoalTrial trial, Set<String> reported) {
        return trial.preparation().isEmpty() && isPlainOutage(trial) && reported.contains(Consequence.OF_SINGLE + trial.failure().name());
    }

    private static boolean isPlainOutage(GoalTrial trial) {
        return trial.effect().isDown() && trial.effect().state() != State.TWO_WRITERS;
    }

    private void add(TrialChange change) {
        byKey.computeIfAbsent(key(change), _ -> new ArrayList<>()).add(change);
    }

    /// All longer recoveries are one consequence, because a timeout changes those of many services.
    private static String key(TrialChange change) {
        return KEY + change.aspect() + (change.aspect() == Aspect.TIME ? "" : " " + change.now().service().name());
    }

    private static Severity severity(TrialChange change) {
        boolean isGrave = switch (change.aspect()) {
            case OUTAGE -> !change.before().isDown() || change.trial().effect().state() == State.TWO_WRITERS;
            case INSTANCES -> change.increase() > Math.max(0, change.old().service().instances() - change.now().service().instances());
            case TIME, RESTARTS -> false;
            case DATA -> true;
        };
        return isGrave ? Severity.WARNING : Severity.INFO;
    }

    List<Consequence> consequences() {
        return byKey.values().stream().map(WorseResults::consequence).toList();
    }

    private static TrialChange shown(List<TrialChange> changes) {
        return Collections.min(changes, Comparator.comparing(WorseResults::severity).thenComparingLong(change -> -change.increase())
                .thenComparing(TrialChange::trial, GoalTrial.BY_IMPACT.reversed()));
    }

    private static Consequence consequence(List<TrialChange> changes) {
        TrialChange shown = shown(changes);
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
                : shown.earlier().map(trial -> text(shown.aspect(), shown.old(), trial)).orElse("no outage");
        return new Consequence(key(shown), topic, Optional.of(severity(shown)), before, text(shown.aspect(), shown.now(), shown.trial()),
                services.stream().map(Resource::id).toList(), false, Optional.empty(), KEY + shown.aspect() + severity(shown) + kinds);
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
        TrialChange shown = shown(Objects.requireNonNull(byKey.get(consequence.key())));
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
