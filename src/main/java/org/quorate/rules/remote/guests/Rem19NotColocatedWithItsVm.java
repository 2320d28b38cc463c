package org.quorate.rules.remote.guests;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.ColocationConstraint;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;

final class Rem19NotColocatedWithItsVm extends BuiltInRule {

    Rem19NotColocatedWithItsVm() {
        super(declare("REM-19").goalImpact(GoalImpact.ANY).fixExemption(FixExemption.LIFTS_REPORTED_BAN));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.colocations().all().stream().filter(colocation -> colocation.weight() > 0)
                .flatMap(colocation -> Stream.concat(problem(facts, colocation, colocation.resource(), colocation.with()),
                        problem(facts, colocation, colocation.with(), colocation.resource())));
    }

    private static Stream<Problem> problem(Facts facts, ColocationConstraint colocation, String inner, String vm) {
        return facts.guests().of(inner).stream().filter(remote -> remote.resource().name().equals(vm))
                .map(remote -> Problem.of("%s colocates %s with VM resource %s, but %s should run on guest node %s."
                .formatted(colocation.name(), inner, vm, inner, remote.node().name()),
                        colocation.id(), remote.resource().id())
                .because("Colocation with the VM selects the hypervisor, so the resource runs there or stays stopped.")
                .fix(ResourceRemedy.drop(List.of(colocation))));
    }
}
