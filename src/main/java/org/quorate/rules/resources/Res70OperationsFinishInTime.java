package org.quorate.rules.resources;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.operations.SlowOperations;
import org.quorate.analysis.values.TimedStep;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;

final class Res70OperationsFinishInTime extends BuiltInRule {

    Res70OperationsFinishInTime() {
        super(declare("RES-70"));
    }

    /// Predictions show every failed recovery, but begin with all resources running even if one can never start.
    @Override
    public Coverage coverage(Facts facts) {
        boolean neverRuns =
                SlowOperations.of(facts).all().stream().anyMatch(each -> each.step().timesOut() && isNeededToRun(each.action()));
        return neverRuns ? Coverage.NONE : Coverage.OPERATION;
    }

    private static boolean isNeededToRun(String action) {
        return switch (action) {
            case "start", "boot", "promote" -> true;
            case "stop", "demote", "migrate_to" -> false;
            default -> throw new IllegalArgumentException(action);
        };
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return SlowOperationProblem.all(facts, TimedStep::timesOut);
    }
}
