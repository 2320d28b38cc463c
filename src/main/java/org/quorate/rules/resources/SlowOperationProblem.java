package org.quorate.rules.resources;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.operations.SlowOperations;
import org.quorate.analysis.operations.SlowOperations.Slow;
import org.quorate.analysis.values.Durations;
import org.quorate.analysis.values.TimedStep;
import org.quorate.model.Bundle;
import org.quorate.model.edit.Edit;
import org.quorate.rules.OperationRemedy;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.simulate.whatif.outage.TimedOut;
import org.quorate.text.Names;

/// Reports operations whose duration reaches their timeout, for RES-70 and RES-71.
final class SlowOperationProblem {

    private static final int NAMED = 3;
    private static final long ROUNDING = 10_000;

    private SlowOperationProblem() {
    }

    /// Resources of one agent with the same times are one finding.
    static Stream<Problem> all(Facts facts, Predicate<TimedStep> which) {
        List<Slow> slow = SlowOperations.of(facts).all().stream().filter(each -> which.test(each.step())).toList();
        return Problem.byCause(slow, each -> List.of(each.primitive().agent(), isContainer(facts, each), each.action(), each.step()),
                alike -> problem(facts, alike));
    }

    private static Problem problem(Facts facts, List<Slow> alike) {
        Slow first = alike.getFirst();
        String names = Names.listed(alike.stream().map(each -> each.primitive().name()).toList(), NAMED);
        Problem problem = Problem.of("The %s of %s %s.".formatted(TimedOut.noun(first.action()), names, first.step().comparison()),
                alike.stream().map(each -> each.primitive().id()).toList()).withCase(first.action());
        if (first.action().equals("stop")) {
            problem = problem.because(Res23TimeToStartAndStop.afterStop(facts));
        }
        String timeout = Durations.seconds(sufficient(first));
        if (isContainer(facts, first)) {
            return ContainerTimeouts.withDefaultTimeout(facts, problem, timeout);
        }
        Edit edit = alike.stream().map(each -> allow(each, timeout)).reduce(Edit::then).orElseThrow();
        return (isBoot(first) ? problem.at(first.step().option()) : problem.atOperation(first.action()))
                .fix("Set the %s of %s to %s".formatted(first.step().option(), names, timeout), edit);
    }

    /// Twice the duration leaves room for a busy node.
    private static long sufficient(Slow slow) {
        long doubled = Math.ceilDiv(2 * slow.step().duration(), ROUNDING) * ROUNDING;
        return Math.max(doubled, Res23TimeToStartAndStop.advice(slow.primitive().agent(), slow.action()).orElse(0L));
    }

    private static Edit allow(Slow slow, String timeout) {
        return isBoot(slow) ? Remedy.setMeta(slow.primitive(), slow.step().option(), timeout)
                : OperationRemedy.allow(slow.primitive(), Map.of(slow.action(), timeout));
    }

    private static boolean isContainer(Facts facts, Slow slow) {
        return facts.topology().all(Bundle.class).anyMatch(bundle -> bundle.id().equals(slow.primitive().id()));
    }

    private static boolean isBoot(Slow slow) {
        return slow.action().equals("boot");
    }
}
