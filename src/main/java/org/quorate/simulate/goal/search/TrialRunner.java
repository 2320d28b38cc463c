package org.quorate.simulate.goal.search;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.quorate.analysis.work.LongWork;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.GoalService;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.ServiceEffects;
import org.quorate.simulate.quorum.PartitionVotes;
import org.quorate.simulate.sweep.EquivalentFailures;
import org.quorate.simulate.sweep.SingleFailures;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.state.Warning;

/// Reads the trials of the start state from [SingleFailures]. Safe for several threads.
final class TrialRunner {

    /// The quorum and the fencing after a failure, without names.
    ///
    /// @param votes those of each partition
    /// @param stuck the number of nodes that cannot be fenced
    record Signature(boolean isQuorate, List<Integer> votes, int stuck, List<String> warnings, List<EquivalentFailures.FencingTime> times) {
    }

    private final SingleFailures singles;
    private final ServiceEffects effects;

    TrialRunner(WhatIf whatIf, ServiceEffects effects) {
        this.effects = effects;
        singles = SingleFailures.of(whatIf);
    }

    /// Returns the plan for a failure in the start state.
    FencingPlan plan(GoalFailure failure) {
        return singles.plan(failure.events());
    }

    /// Returns whether that plan is quorate. In a large design, this is much quicker than the plan.
    boolean isQuorate(GoalFailure failure) {
        return singles.whatIf().quorumAfter(failure.events()).orElseGet(() -> plan(failure).isQuorate());
    }

    Signature signature(GoalFailure failure) {
        FencingPlan plan = plan(failure);
        return new Signature(plan.isQuorate(), plan.membership().votes().stream().map(PartitionVotes::votes).toList(),
                plan.situation().stuck().size(), plan.warnings().stream().map(Warning::word).toList(),
                singles.equivalents().fencingTimes(plan));
    }

    EquivalentFailures equivalents() {
        return singles.equivalents();
    }

    /// Returns a trial for each failure and each service that it affects.
    List<GoalTrial> run(String phase, List<GoalFailure> failures) {
        return LongWork.mapInParallel(phase, failures, this::trials).stream().flatMap(List::stream).toList();
    }

    /// The same, but the first failure of each colour stands for the others wherever its result names no particular service or node.
    List<GoalTrial> runOneOfEachColour(String phase, List<GoalFailure> failures, Colouring colours) {
        Function<GoalFailure, Long> colourOf = failure -> colours.of(FailureScope.subject(failure));
        List<GoalFailure> first = Shortcuts.firstOfEach(failures, colourOf);
        List<List<GoalTrial>> results = LongWork.mapInParallel(phase, first, this::trials);
        Map<Long, List<GoalTrial>> shared = new HashMap<>();
        for (int i = 0; i < first.size(); i++) {
            if (holdForAlikeFailures(results.get(i), colours)) {
                shared.put(colourOf.apply(first.get(i)), results.get(i));
            }
        }
        List<List<GoalTrial>> all = LongWork.mapInParallel(phase, failures, failure -> {
            List<GoalTrial> known = shared.get(colourOf.apply(failure));
            return known == null ? trials(failure)
                    : known.stream().map(trial -> atStart(trial.service(), failure, trial.effect())).toList();
        });
        return all.stream().flatMap(List::stream).toList();
    }

    /// Whether the services of each colour have one effect, so that no exchange of alike names changes the trials.
    private boolean holdForAlikeFailures(List<GoalTrial> trials, Colouring colours) {
        Map<String, ServiceEffect> byService = new HashMap<>();
        for (GoalTrial trial : trials) {
            if (trial.effect().doubt().isPresent() || !trial.effect().comeback().manualSteps().isEmpty()) {
                return false;
            }
            byService.put(trial.service(), trial.effect());
        }
        Map<Long, Optional<ServiceEffect>> byColour = new HashMap<>();
        for (GoalService service : effects.services()) {
            Optional<ServiceEffect> effect = Optional.ofNullable(byService.get(service.name()));
            if (!byColour.computeIfAbsent(colours.of(service.name()), _ -> effect).equals(effect)) {
                return false;
            }
        }
        return true;
    }

    private static GoalTrial atStart(String service, GoalFailure failure, ServiceEffect effect) {
        return new GoalTrial(service, List.of(), "", failure, effect);
    }

    private List<GoalTrial> trials(GoalFailure failure) {
        Map<String, ServiceEffect> byService = new TreeMap<>(failure.restart().isPresent()
                ? effects.of(singles.whatIf().running(), failure) : singles.result(failure.events()).effects());
        return byService.entrySet().stream().map(each -> atStart(each.getKey(), failure, each.getValue())).toList();
    }
}
