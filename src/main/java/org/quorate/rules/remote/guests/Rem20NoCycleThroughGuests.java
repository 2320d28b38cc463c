package org.quorate.rules.remote.guests;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.constraints.StartOrder;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Resource;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;
import org.quorate.text.Names;

final class Rem20NoCycleThroughGuests extends BuiltInRule {

    Rem20NoCycleThroughGuests() {
        super(declare("REM-20").goalImpact(GoalImpact.ANY).fixExemption(FixExemption.LIFTS_REPORTED_BAN));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.startOrder().cycles().stream().filter(StartOrder.Cycle::throughNodes).map(cycle -> problem(facts, cycle));
    }

    private static Problem problem(Facts facts, StartOrder.Cycle cycle) {
        Problem problem = Problem.of(Names.listed(cycle.resources()) + " are in an ordering loop through guest nodes.",
                cycle.resources().stream().flatMap(name -> facts.resources().find(name).stream()).map(Resource::id).toList())
                .because("Each waits for the previous one, so Pacemaker's transition fails and none of them starts.");
        for (OrderConstraint order : cycle.constraints()) {
            problem = problem.fix(ResourceRemedy.drop(List.of(order)));
        }
        return problem;
    }
}
