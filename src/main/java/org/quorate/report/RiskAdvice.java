package org.quorate.report;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.model.NvSet;
import org.quorate.model.Topology;
import org.quorate.model.Value;
import org.quorate.rules.DesignCheck;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.cause.CauseChain;
import org.quorate.simulate.prevention.Prevention;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.simulate.whatif.timeline.Downtime;

/// Explains a risk, and suggests a change that was simulated against it.
record RiskAdvice(Review review) {

    /// Limits objects times risks, so that the report of a large design stays quick.
    private static final int EFFORT = 300;

    /// @param position the number of risks that have advice already
    String of(GoalTrial trial, int position) {
        if (!trial.failure().returns().isEmpty()) {
            return CauseChain.of(review.fresh(), trial).summary();
        }
        Optional<String> change = trial.effect().isDown() ? countermeasure(trial, position) : concurrentFencing(trial);
        return CauseChain.of(review.fresh(), trial).summary() + change.map(" "::concat).orElse("");
    }

    private Optional<String> countermeasure(GoalTrial trial, int position) {
        if (review.isRefused() || !trial.preparation().isEmpty() || position >= EFFORT / review.design().topology().elements().size()) {
            return Optional.empty();
        }
        return Prevention.of(DesignCheck.of(review.checker(), review.design(), review.fresh().facts()))
                .against(List.of(trial.failure().events()), List.of(trial.outcome(review.fresh())), () -> false).suggestions().stream()
                .findFirst().map(suggestion -> suggestion.text() + suggestion.caveat().map(" "::concat).orElse(""));
    }

    private Optional<String> concurrentFencing(GoalTrial trial) {
        if (review.facts().fencing().isConcurrent() || trial.outcome(review.fresh()).fenced().size() < 2) {
            return Optional.empty();
        }
        Topology topology = review.design().topology();
        WhatIf concurrent = WhatIf.of(Facts.of(topology.withCluster(topology.cluster()
                .withProperties(NvSet.with(topology.cluster().properties(), "concurrent-fencing", Optional.of(Value.of("true")))))));
        return ServiceImpact.of(concurrent, trial.outcome(concurrent)).longest()
                .filter(time -> time.seconds() < trial.effect().downtime().map(Downtime::seconds).orElse(0L))
                .map(time -> "With concurrent-fencing=true, failover takes about %d s%s.".formatted(time.seconds(), time.addition()));
    }
}
