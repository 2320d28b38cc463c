package org.quorate.simulate.goal.search;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.analysis.LongWork;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.ServiceEffects;
import org.quorate.simulate.quorum.PartitionVotes;
import org.quorate.simulate.sweep.EquivalentFailures;
import org.quorate.simulate.sweep.ServiceEffect;
import org.quorate.simulate.sweep.SingleFailures;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.fencing.FencingPlan;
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

    private List<GoalTrial> trials(GoalFailure failure) {
        Map<String, ServiceEffect> byService = new TreeMap<>(failure.restart().isPresent()
                ? effects.of(singles.whatIf().running(), failure) : singles.result(failure.events()).effects());
        return byService.entrySet().stream().map(each -> new GoalTrial(each.getKey(), List.of(), "", failure, each.getValue())).toList();
    }
}
