package org.quorate.rules.resources;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;

final class Res71OperationsUsuallyFinishInTime extends BuiltInRule {

    Res71OperationsUsuallyFinishInTime() {
        super(declare("RES-71").warnsOfFailedRecovery().goalImpact(GoalImpact.RESTART));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return SlowOperationProblem.all(facts, step -> !step.timesOut());
    }
}
