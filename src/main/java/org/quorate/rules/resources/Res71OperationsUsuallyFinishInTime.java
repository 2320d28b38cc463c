package org.quorate.rules.resources;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.rules.Problem;
import org.quorate.rules.Rule;

final class Res71OperationsUsuallyFinishInTime implements Rule {

    @Override
    public String id() {
        return "RES-71";
    }

    @Override
    public boolean warnsOfFailedRecovery() {
        return true;
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return SlowOperationProblem.all(facts, step -> !step.timesOut());
    }
}
