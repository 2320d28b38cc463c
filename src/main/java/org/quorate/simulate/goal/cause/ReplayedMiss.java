package org.quorate.simulate.goal.cause;

import java.util.List;
import java.util.Optional;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.ServiceEffects;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.impact.ServiceEffect;

/// A counterexample, simulated again up to the step that explains it.
public record ReplayedMiss(ServiceEffect effect, List<Outcome> outcomes, CauseChain cause) {

    /// Simulates it in its own design. It keeps the effect, which may follow from a finding or from sizes that Pacemaker ignores.
    public static ReplayedMiss of(WhatIf whatIf, GoalMiss miss) {
        return untilCause(whatIf, miss, miss.trial().outcomes(whatIf));
    }

    /// Returns empty if the trial no longer misses the requirement, or no longer applies. Only a new search shows that the goal is met.
    public static Optional<ReplayedMiss> in(WhatIf whatIf, GoalMiss earlier) {
        GoalTrial trial = earlier.trial();
        List<List<Event>> instants;
        try {
            instants = trial.steps().isEmpty() ? List.of(List.of()) : whatIf.words().instants(trial.steps());
        } catch (UnclearEventException _) {
            return Optional.empty();
        }
        List<Outcome> outcomes = whatIf.play(instants);
        return Optional.ofNullable(new ServiceEffects(whatIf).after(outcomes).get(trial.service()))
                .filter(effect -> earlier.requirement().verdict(effect) == GoalVerdict.NOT_MET)
                .map(effect -> new GoalTrial(trial.service(), trial.preparation(), trial.condition(), trial.failure(), effect))
                .map(again -> new GoalMiss(earlier.service(), earlier.kind(), earlier.requirement(), again, earlier.waiver()))
                .map(miss -> untilCause(whatIf, miss, outcomes));
    }

    /// Leaves out a return that is not the cause, because cures read the last step.
    private static ReplayedMiss untilCause(WhatIf whatIf, GoalMiss miss, List<Outcome> outcomes) {
        DecisiveStep decisive = DecisiveStep.of(whatIf, miss.trial(), Optional.of(miss.requirement()), outcomes);
        return new ReplayedMiss(miss.trial().effect(), decisive.steps(), decisive.trace());
    }
}
