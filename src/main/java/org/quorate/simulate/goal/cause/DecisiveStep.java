package org.quorate.simulate.goal.cause;

import java.util.List;
import java.util.Optional;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.goal.ServiceEffects;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.impact.ServiceEffect;

/// Chooses the step of a trial that explains its result: the failure, or the return that follows it.
///
/// @param trial       has the effect that is to be explained
/// @param requirement present for a miss
/// @param steps       those up to the decisive one
record DecisiveStep(WhatIf whatIf, GoalTrial trial, Optional<Requirement> requirement, List<Outcome> steps) {

    /// The return decides only if the failure alone has a better result.
    static DecisiveStep of(WhatIf whatIf, GoalTrial trial, Optional<Requirement> requirement, List<Outcome> steps) {
        if (trial.failure().returns().isEmpty()) {
            return new DecisiveStep(whatIf, trial, requirement, steps);
        }
        List<Outcome> untilFailure = steps.subList(0, steps.size() - 1);
        ServiceEffect both = trial.effect();
        ServiceEffect first = new ServiceEffects(whatIf).of(untilFailure.getLast()).get(trial.service());
        if (both.state() == ServiceEffect.State.OVERLOADED) {
            return new DecisiveStep(whatIf, trial, requirement, untilFailure);
        }
        boolean isEnough = first != null && requirement.map(each -> each.verdict(first) == GoalVerdict.NOT_MET)
                .orElse(first.state() == both.state() && both.comeback().secondOutage().isEmpty());
        if (first == null || !isEnough || first.isDown() != both.isDown()) {
            return new DecisiveStep(whatIf, trial, requirement, steps);
        }
        ServiceEffect effect = first.needing(requirement.map(Requirement::instances).orElse(1));
        return new DecisiveStep(whatIf, new GoalTrial(trial.service(), trial.preparation(), trial.condition(), trial.failure(), effect),
                requirement, untilFailure);
    }

    CauseChain trace() {
        ServiceEffect effect = trial.effect();
        CauseTracer tracer = new CauseTracer(whatIf, trial, steps.getLast());
        boolean countsInstances = requirement.map(each -> effect.instances() < each.instances()).orElse(effect.downtime().isEmpty());
        if (effect.isDown() || countsInstances) {
            return tracer.trace(countsInstances);
        }
        if (requirement.filter(each -> each.isDataLost(effect)).isPresent()) {
            return tracer.dataLoss();
        }
        return ServiceEffects.endsWithReturn(steps) ? tracer.failback() : tracer.trace(false);
    }
}
