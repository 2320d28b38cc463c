package org.quorate.advice;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.cause.ReplayedMiss;
import org.quorate.simulate.whatif.WhatIf;

/// A failure after which a service misses its goal.
record GoalSymptom(GoalMiss miss) implements Symptom {

    static Object key(String service, GoalMiss miss) {
        return List.of(service, miss.kind(), miss.trial().failure().name());
    }

    @Override
    public Object key() {
        return key(miss.service().name(), miss);
    }

    @Override
    public Object simulation() {
        return miss.trial().steps();
    }

    @Override
    public Diagnosis explain(Facts facts) {
        return diagnosis(ReplayedMiss.of(WhatIf.of(facts), miss));
    }

    @Override
    public Optional<Diagnosis> replay(Facts changed) {
        return ReplayedMiss.in(WhatIf.of(changed), miss).map(GoalSymptom::diagnosis);
    }

    private static Diagnosis diagnosis(ReplayedMiss replayed) {
        return new Diagnosis(replayed.outcomes(), replayed.cause(), Optional.of(replayed.effect()));
    }
}
