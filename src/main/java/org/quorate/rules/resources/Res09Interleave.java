package org.quorate.rules.resources;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.Misplaced;
import org.quorate.finding.Severity;
import org.quorate.model.CibBoolean;
import org.quorate.model.Clone;
import org.quorate.model.OrderConstraint;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Res09Interleave extends BuiltInRule {

    Res09Interleave() {
        super(declare("RES-09").coverage(Coverage.WARNINGS));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.startOrder().orders().stream().filter(OrderConstraint::isMandatory).flatMap(order -> clone(facts, order.first()).stream()
                .flatMap(first -> clone(facts, order.then()).stream().flatMap(then -> problem(facts, order, first, then))));
    }

    private static Optional<Clone> clone(Facts facts, String name) {
        return facts.resources().find(name).filter(Clone.class::isInstance).map(Clone.class::cast);
    }

    private static Stream<Problem> problem(Facts facts, OrderConstraint order, Clone first, Clone then) {
        if (linksSingleInstances(order, first, then)) {
            return Stream.empty();
        }
        if (Misplaced.meta(facts, then, "interleave").filter(CibBoolean::isTrue).isEmpty()) {
            Problem problem = Problem.of("%s is ordered after %s but does not have interleave=true."
                    .formatted(then.name(), first.name()), then.id(), order.id()).withCase("not-set").at("interleave")
                    .because("Each time an instance of %s starts, %s restarts on all nodes, including healthy ones."
                            .formatted(first.name(), then.name()));
            Edit interleave = Remedy.setMeta(then, "interleave", "true");
            return Stream.of(asymmetricOrder(facts, then).map(other -> problem
                    .because("%s has symmetrical=false. With interleave=true, %s can start although %s is stopped."
                            .formatted(other.name(), then.name(), other.first()))
                    .choice(interleave)).orElseGet(() -> problem.fix(interleave)));
        }
        String ofFirst = first.meta("clone-node-max").orElse("1");
        String ofThen = then.meta("clone-node-max").orElse("1");
        return ofFirst.equals(ofThen) ? Stream.empty()
                : Stream.of(Problem.of("%s (clone-node-max=%s) cannot be interleaved with %s (clone-node-max=%s)."
                        .formatted(then.name(), ofThen, first.name(), ofFirst),
                        then.id(), first.id(), order.id())
                        .because("A change to one instance restarts all instances of the dependent clone.")
                        .withCase("different-node-max").at("clone-node-max").as(Severity.ERROR).fix(Remedy.setMeta(then, "clone-node-max", ofFirst)));
    }

    /// Such a constraint does not hold back an interleaved instance that has no partner.
    ///
    /// Source: lib/pacemaker/pcmk_sched_bundle.c (`multi_update_interleave_actions`); crm_simulate
    private static Optional<OrderConstraint> asymmetricOrder(Facts facts, Clone then) {
        return facts.startOrder().orders().stream().filter(order -> order.isMandatory() && order.then().equals(then.name()))
                .filter(order -> order.symmetrical().filter(CibBoolean::isFalse).isPresent() && clone(facts, order.first()).isPresent())
                .findFirst();
    }

    /// With one instance at each end of the constraint, there is nothing to interleave.
    private static boolean linksSingleInstances(OrderConstraint order, Clone first, Clone then) {
        boolean awaitsOnePromotion = order.firstAction().equals(Optional.of("promote")) && first.promotedMax() == 1;
        return hasOneInstance(then) && (awaitsOnePromotion || hasOneInstance(first));
    }

    private static boolean hasOneInstance(Clone clone) {
        return clone.meta("clone-max").equals(Optional.of("1"));
    }
}
