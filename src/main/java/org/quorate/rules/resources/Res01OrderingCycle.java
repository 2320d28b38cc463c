package org.quorate.rules.resources;

import java.util.Collections;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.constraints.StartOrder;
import org.quorate.model.Group;
import org.quorate.model.OrderConstraint;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;
import org.quorate.text.Count;
import org.quorate.text.Names;

final class Res01OrderingCycle extends BuiltInRule {

    Res01OrderingCycle() {
        super(declare("RES-01").inputs(RequiredInputs.CIB.only()).goalImpact(GoalImpact.ANY).fixExemption(FixExemption.LIFTS_REPORTED_BAN));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Stream<Problem> ordered = facts.startOrder().cycles().stream().filter(cycle -> !cycle.throughNodes())
                .map(cycle -> twice(facts, cycle).orElseGet(() -> problem(cycle)));
        return Stream.concat(ordered, new StorageLoops(facts).problems().map(problem -> problem.withCase("storage")));
    }

    /// A member of a group waits for the one before it, and so for itself.
    private static Optional<Problem> twice(Facts facts, StartOrder.Cycle cycle) {
        return !cycle.constraints().isEmpty() ? Optional.empty()
                : facts.topology().all(Group.class)
                        .flatMap(group -> cycle.resources().stream().filter(name -> Collections.frequency(group.members(), name) > 1)
                                .map(name -> twice(group, name)))
                        .findFirst();
    }

    private static Problem twice(Group group, String member) {
        return Problem.of("%s is listed more than once in group %s.".formatted(member, group.name()), group.id())
                .because("A CIB can contain each resource only once.")
                .withCase("repeated-member").atValue(member)
                .fix(Remedy.change("Remove the duplicate of " + member, group.id(), Group.class,
                        each -> each.withMembers(each.members().stream().distinct().toList())));
    }

    private static Problem problem(StartOrder.Cycle cycle) {
        Problem problem = Problem.of("%s %s in an ordering loop.".formatted(Names.listed(cycle.resources()),
                Count.form(cycle.resources().size(), "is", "are")),
                cycle.constraints().stream().map(OrderConstraint::id).toList())
                .because("No resource in the loop can start.")
                .withCase("loop");
        for (OrderConstraint order : cycle.constraints()) {
            problem = problem.because("%s is ordered before %s.".formatted(order.first(), order.then()));
        }
        for (OrderConstraint order : cycle.constraints().reversed()) {
            problem = problem.fix(Remedy.remove(order));
        }
        return problem;
    }
}
