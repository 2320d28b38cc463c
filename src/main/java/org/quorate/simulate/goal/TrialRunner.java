package org.quorate.simulate.goal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.quorate.analysis.Lazy;
import org.quorate.analysis.LongWork;
import org.quorate.simulate.quorum.PartitionVotes;
import org.quorate.simulate.sweep.EquivalentFailures;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.state.Situation;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.text.Names;

/// Simulates failures in stable states. Failures with the same outcome share one simulation. Safe for several threads.
final class TrialRunner {

    private record Simulation(FencingPlan plan, Map<String, ServiceEffect> effects) {
    }

    private final WhatIf whatIf;
    private final ServiceEffects effects;
    private final EquivalentFailures equivalents;
    private final Map<GoalFailure, FencingPlan> startPlans = new ConcurrentHashMap<>();
    private final Map<Object, Lazy<Simulation>> simulations = new ConcurrentHashMap<>();

    TrialRunner(WhatIf whatIf, ServiceEffects effects) {
        this.whatIf = whatIf;
        this.effects = effects;
        equivalents = EquivalentFailures.of(whatIf);
    }

    /// Returns the plan for a failure in the start state.
    FencingPlan plan(GoalFailure failure) {
        return startPlans.computeIfAbsent(failure, _ -> failure.events().stream().allMatch(Event.Fail.class::isInstance)
                ? whatIf.plan(whatIf.facts().faultTree().outage(failure.parts())) : whatIf.plan(whatIf.running(), failure.events()));
    }

    /// Describes the quorum and the fencing after a failure in the start state, without names.
    Object signature(GoalFailure failure) {
        FencingPlan plan = plan(failure);
        return List.of(plan.isQuorate(), plan.membership().votes().stream().map(PartitionVotes::votes).toList(),
                plan.situation().stuck().size(), plan.warnings().stream().map(Warning::word).toList(), equivalents.fencingTimes(plan));
    }

    boolean changesPaths(FencingPlan plan) {
        return equivalents.changesPaths(plan);
    }

    /// Returns a trial for each failure and each service that it affects.
    List<GoalTrial> run(String phase, StableState state, List<GoalFailure> failures) {
        List<String> words = state.steps().stream().map(whatIf.words()::of).toList();
        String condition = words.isEmpty() ? "" : " after " + Names.listed(state.steps().stream().map(whatIf.words()::phrase).toList());
        Situation unchanged = plan(state, GoalFailure.NONE).situation();
        return LongWork.mapInParallel(phase, failures, failure -> {
            List<GoalTrial> trials = new ArrayList<>();
            effects(state, unchanged, failure)
                    .forEach((name, effect) -> trials.add(new GoalTrial(name, words, condition, failure, effect)));
            return trials;
        }).stream().flatMap(List::stream).toList();
    }

    private FencingPlan plan(StableState state, GoalFailure failure) {
        return state.steps().isEmpty() ? plan(failure) : whatIf.plan(state.condition(), failure.events());
    }

    private Map<String, ServiceEffect> effects(StableState state, Situation unchanged, GoalFailure failure) {
        FencingPlan plan = plan(state, failure);
        boolean isUneventful = plan.situation().equals(unchanged) && plan.duties().isEmpty() && plan.warnings().isEmpty();
        if (isUneventful && !failure.events().isEmpty() && !equivalents.changesPaths(plan)) {
            return Map.of();
        }
        Optional<Object> shared = state.steps().isEmpty() ? equivalents.outcomeKey(plan) : Optional.empty();
        Lazy<Simulation> own = new Lazy<>(() -> new Simulation(plan, effects.of(whatIf.next(state.condition(), failure.events()))));
        Simulation simulation = simulations.computeIfAbsent(shared.orElse(List.of(state.steps(), failure)), _ -> own).get();
        UnaryOperator<String> counterpart = shared.isPresent() ? equivalents.counterparts(simulation.plan(), plan) : name -> name;
        return simulation.effects().entrySet().stream()
                .collect(Collectors.toMap(each -> counterpart.apply(each.getKey()), Map.Entry::getValue));
    }
}
