package org.quorate.rules.resources;

import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.model.Clone;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;

final class Res11OrderIsNotColocation extends BuiltInRule {

    Res11OrderIsNotColocation() {
        super(declare("RES-11").coverage(Coverage.WARNINGS));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.startOrder().orders().stream().filter(Res11OrderIsNotColocation::isForStarts).flatMap(order -> facts.resources().find(order.first()).stream()
                .flatMap(first -> facts.resources().find(order.then()).stream()
                        .filter(then -> single(facts, first) && single(facts, then))
                        .filter(then -> isLocal(facts, first) && !facts.colocations().areTied(first.name(), then.name()))
                        .filter(then -> facts.colocations().apart(first.name(), then.name()).isEmpty())
                        .map(then -> Problem.of("%s is ordered after %s but is not colocated with it."
                                .formatted(then.name(), first.name()), order.id())
                        .because("The two resources can start on different nodes.")
                                .fix(colocate(facts.resources().outermost(then).name(), first.name())))));
    }

    /// @param resource a group as a whole: its member alone could be kept from the node by the others
    private static Edit colocate(String resource, String with) {
        return ResourceRemedy.colocate("Colocate %s with %s".formatted(resource, with), resource, with, Score.INFINITY);
    }

    /// An order for when both happen to start or stop says nothing of a need.
    private static boolean isForStarts(OrderConstraint order) {
        return order.waitingAction().equals("start")
                && order.isMandatory();
    }

    private static boolean single(Facts facts, Resource resource) {
        return !(resource instanceof Clone) && facts.resources().cloneOf(resource.name()).isEmpty();
    }

    /// what it gives is there on its own node only
    private static boolean isLocal(Facts facts, Resource resource) {
        return facts.resources().primitives(resource).map(facts::agent).anyMatch(agent -> agent.is(AgentTrait.EXCLUSIVE) && !agent.is(AgentTrait.MACHINE));
    }
}
