package org.quorate.rules.resources;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.resources.Actions;
import org.quorate.finding.Severity;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;

final class Res26BesidePromoted extends BuiltInRule {

    Res26BesidePromoted() {
        super(declare("RES-26").warnsOfFailedRecovery().goalImpact(GoalImpact.RESTART));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return Stream.concat(
                facts.startOrder().orders().stream()
                        .filter(order -> order.firstAction().filter("promote"::equals).isPresent() && order.waitingAction().equals("start"))
                        .flatMap(order -> promoted(facts, order.first()).flatMap(promoted -> single(facts, order.then())
                                .filter(then -> !new Promotion(facts, promoted).isBeside(then))
                                .flatMap(then -> problem(facts, order, promoted, then).stream()))),
                facts.colocations().all().stream()
                        .filter(each -> each.weight() > 0 && each.withRole().isEmpty() && each.nodeAttribute().isEmpty())
                        .flatMap(colocation -> promoted(facts, colocation.with()).flatMap(promoted -> single(facts, colocation.resource())
                                .flatMap(beside -> besideAny(facts, colocation, promoted, beside).stream()))));
    }

    private static Stream<Resource> promoted(Facts facts, String name) {
        return facts.resources().find(name).map(facts.resources()::outermost).stream();
    }

    private static Stream<Resource> single(Facts facts, String name) {
        return facts.resources().find(name).map(facts.resources()::outermost).filter(whole -> !(whole instanceof Clone)).stream();
    }

    /// An address beside any instance of a DRBD device; of what needs the device itself RES-32 speaks.
    private static Optional<Problem> besideAny(Facts facts, ColocationConstraint colocation, Resource promoted, Resource beside) {
        Promotion promotion = new Promotion(facts, promoted);
        return promotion.isOfDrbd() && promotion.isOne() && !promotion.isBeside(beside) && !promotion.isBefore(beside)
                && facts.resources().primitives(beside).allMatch(primitive -> facts.agent(primitive).is(AgentTrait.ADDRESS))
                        ? Optional.of(promotion.placed(Problem.of(
                                "%s is colocated with any instance of %s instead of the promoted instance."
                                        .formatted(beside.name(), promoted.name()), beside.id(), colocation.id())
                                .because("The IP address can run on a node that does not have the data.")
                                .withCase("any-instance"), beside))
                        : Optional.empty();
    }

    private static Optional<Problem> problem(Facts facts, OrderConstraint order, Resource promoted, Resource then) {
        boolean local = new Promotion(facts, promoted).isOfDrbd();
        Optional<ColocationConstraint> reversed = facts.colocations().all().stream()
                .filter(each -> each.weight() >= Score.LIMIT && each.role().filter(Actions::isPromoted).isPresent()
                        && facts.resources().isIn(each.resource(), promoted) && facts.colocations().areTied(each.with(), then.name()))
                .findFirst();
        if (reversed.isPresent()) {
            return reversed.map(each -> Problem.of("The promoted role of %s is colocated with %s, but %s waits for the promotion."
                    .formatted(promoted.name(), each.with(), then.name()), each.id(), order.id()).withCase("reversed")
                    .because("%s is reversed. If the instance on the chosen node cannot be promoted, no instance is promoted."
                            .formatted(each.name())));
        }
        if (!local && isReachedByAddress(facts, then, promoted)) {
            return Optional.empty();
        }
        Problem problem = Problem.of("%s starts after %s is promoted, but is not colocated with the promoted instance."
                .formatted(then.name(), promoted.name()), then.id(), order.id())
                .because("The resource can start on a node that has only a read-only replica.")
                .withCase("not-colocated");
        return Optional.of(local ? new Promotion(facts, promoted).remedied(problem.as(Severity.ERROR), then) : problem);
    }

    /// An address that follows the promoted instance lets others use it from anywhere.
    private static boolean isReachedByAddress(Facts facts, Resource then, Resource promoted) {
        return facts.resources().topLevel().filter(other -> !other.equals(then))
                .filter(other -> facts.resources().primitives(other).anyMatch(primitive -> facts.agent(primitive).is(AgentTrait.ADDRESS)))
                .anyMatch(new Promotion(facts, promoted)::isBeside);
    }
}
