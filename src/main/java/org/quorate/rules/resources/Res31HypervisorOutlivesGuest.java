package org.quorate.rules.resources;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.model.CibBoolean;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Res31HypervisorOutlivesGuest extends BuiltInRule {

    Res31HypervisorOutlivesGuest() {
        super(declare("RES-31"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<Resource> daemons = facts.primitives(AgentTrait.HYPERVISOR)
                .map(facts.resources()::outermost).distinct().toList();
        return facts.primitives(AgentTrait.LIBVIRT)
                .filter(each -> each.meta("allow-migrate").filter(CibBoolean::isTrue).isPresent())
                .flatMap(machine -> daemons.stream().flatMap(daemon -> problem(facts, machine, daemon).stream()));
    }

    private static Optional<Problem> problem(Facts facts, Primitive machine, Resource daemon) {
        Resource whole = facts.resources().outermost(machine);
        List<OrderConstraint> orders = facts.startOrder().orders().stream()
                .filter(order -> facts.resources().isIn(order.first(), daemon) && facts.resources().isIn(order.then(), whole)).toList();
        boolean isStoppedLast = facts.startOrder().orders().stream().anyMatch(order -> order.isMandatory()
                && facts.resources().isIn(order.first(), whole) && facts.resources().isIn(order.then(), daemon)
                && order.firstAction().filter("stop"::equals).isPresent());
        if (whole.equals(daemon) || isStoppedLast || orders.stream().anyMatch(Res31HypervisorOutlivesGuest::outlasts)) {
            return Optional.empty();
        }
        Problem problem = Problem.of(
                "%s can stop while %s is still migrating away from the node.".formatted(daemon.name(), machine.name()),
                machine.id(), daemon.id())
                .because("The migration then fails, and so does the following stop.");
        return Optional.of(orders.stream().findFirst().map(order -> problem.because(
                "Ordering constraint %s does not enforce the stop order.".formatted(order.name()))
                .fix(Remedy.change("Make %s mandatory".formatted(order.name()), order.id(), OrderConstraint.class,
                        each -> each.withKind(Optional.empty())))).orElseGet(() -> problem.because(
                                "No ordering constraint links the two resources.")));
    }

    /// it counts for the stops as well
    private static boolean outlasts(OrderConstraint order) {
        return order.isMandatory() && order.symmetrical().filter(CibBoolean::isFalse).isEmpty();
    }
}
