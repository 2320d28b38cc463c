package org.quorate.rules.remote.guests;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;

final class Rem17NotBeforeItsOwnVm extends BuiltInRule {

    Rem17NotBeforeItsOwnVm() {
        super(declare("REM-17").goalImpact(GoalImpact.ANY));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.startOrder().orders().stream().flatMap(order -> facts.guests().of(order.first()).stream()
                .filter(remote -> remote.resource().name().equals(order.then()))
                .map(remote -> Problem.of(order.name() + " starts " + order.first() + " before " + order.then()
                        + ", the VM that it runs in.", order.id(), remote.resource().id())
                .because("The VM must start first, so Pacemaker silently ignores the constraint.")
                        .fix(ResourceRemedy.drop(List.of(order)))));
    }
}
