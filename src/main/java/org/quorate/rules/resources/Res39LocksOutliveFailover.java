package org.quorate.rules.resources;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Severity;
import org.quorate.model.CibBoolean;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.ResourceRemedy;

/// The replicator (ERS) has a copy of SAP's locks, which the central services (ASCS) take over when they start on its node.
final class Res39LocksOutliveFailover extends BuiltInRule {

    private static final Pattern CENTRAL = Pattern.compile("_A?SCS[0-9]");
    private static final Pattern REPLICATOR = Pattern.compile("_ERS[0-9]");

    Res39LocksOutliveFailover() {
        super(declare("RES-39").fixExemption(FixExemption.PROTECTS_DATA));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<OrderConstraint> orders = facts.startOrder().orders();
        return orders.stream().filter(order -> !isStoppedAfter(order))
                .flatMap(order -> within(facts, order.first(), CENTRAL).flatMap(central -> within(facts, order.then(), REPLICATOR)
                        .flatMap(replicator -> orders.stream().filter(Res39LocksOutliveFailover::isStoppedAfter)
                                .filter(right -> within(facts, right.first(), CENTRAL).equals(Optional.of(central))
                                        && within(facts, right.then(), REPLICATOR).equals(Optional.of(replicator)))
                                .findFirst().map(right -> contradicting(facts, order, right, central, replicator))
                                .orElseGet(() -> Optional.of(problem(facts, order, central, replicator))))).stream());
    }

    private static boolean isStoppedAfter(OrderConstraint order) {
        return order.thenAction().or(order::firstAction).orElse("start").equals("stop");
    }

    /// An order that binds in both directions has the replicator stop before the central services start, which the right one has the other
    /// way round: crm_simulate plans nothing then ("An invalid transition was produced").
    private static Optional<Problem> contradicting(Facts facts, OrderConstraint order, OrderConstraint right, Primitive central,
            Primitive replicator) {
        if (!order.isMandatory() || order.symmetrical().filter(CibBoolean::isFalse).isPresent()) {
            return Optional.empty();
        }
        Problem problem =
                Problem.of("%s cannot fail over: %s is ordered to stop both before and after %s starts.".formatted(central.name(),
                        replicator.name(), central.name()), order.id(), right.id(), replicator.id(), central.id()).withCase("contradiction")
                        .because("%s contradicts %s, so Pacemaker recovers no resources.".formatted(order.name(), right.name()))
                        .as(Severity.ERROR);
        return Optional
                .of(facts.topology().find(order.id(), OrderConstraint.class).map(plain -> problem.fix(ResourceRemedy.drop(List.of(plain))))
                        .orElse(problem));
    }

    private static Optional<Primitive> within(Facts facts, String resource, Pattern instance) {
        return facts.resources().find(resource).stream().flatMap(facts.resources()::primitives)
                .filter(primitive -> primitive.agent().type().equals("SAPInstance"))
                .filter(primitive -> primitive.parameter("InstanceName").filter(name -> instance.matcher(name).find()).isPresent()
                        || instance == REPLICATOR && primitive.parameter("IS_ERS").filter(CibBoolean::isTrue).isPresent()).findFirst();
    }

    private static Problem problem(Facts facts, OrderConstraint order, Primitive central, Primitive replicator) {
        Problem problem = Problem.of(
                "%s can stop before %s has started on its node, which loses the SAP lock table."
                        .formatted(replicator.name(), central.name()),
                order.id(), replicator.id(), central.id()).withCase("early-stop")
                .because("%s starts %s after %s; expected a stop instead of a start."
                        .formatted(order.name(), replicator.name(), central.name()));
        // a set may order more than these two
        return facts.topology().find(order.id(), OrderConstraint.class).isEmpty() ? problem
                : problem.fix(Remedy.change("Stop %s only after %s has started".formatted(order.then(), order.first()), order.id(),
                        OrderConstraint.class,
                        each -> each.withActions("start", "stop").withKind(Optional.of("Optional")).withSymmetrical(Optional.of("false"))));
    }
}
