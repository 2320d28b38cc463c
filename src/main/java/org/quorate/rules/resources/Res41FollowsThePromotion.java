package org.quorate.rules.resources;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.resources.Actions;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.simulate.trial.PlacementTrials;

/// A group holds on to its node with the stickiness of all of its members, and is drawn to another one by its colocation once.
final class Res41FollowsThePromotion extends BuiltInRule {

    Res41FollowsThePromotion() {
        super(declare("RES-41").warnsOfFailedRecovery().goalImpact(GoalImpact.RESTART));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        PlacementTrials trials = PlacementTrials.of(facts);
        return facts.colocations().all().stream()
                .filter(each -> each.weight() > 0 && each.weight() < Score.LIMIT && each.nodeAttribute().isEmpty())
                .filter(Res41FollowsThePromotion::isWithPromoted)
                .filter(each -> facts.resources().find(each.with()).map(facts.resources()::outermost)
                        .filter(with -> with instanceof Clone clone && clone.isPromotable()).isPresent())
                .flatMap(each -> facts.resources().topLevel()
                        .filter(resource -> resource.name().equals(each.resource()) && !(resource instanceof Clone))
                        .filter(resource -> !isBound(facts, each))
                        .flatMap(resource -> problem(facts, each, resource)
                                .filter(_ -> staysBehind(facts, trials, each, resource)).stream()));
    }

    private static boolean staysBehind(Facts facts, PlacementTrials trials, ColocationConstraint colocation, Resource follower) {
        Resource clone = facts.resources().outermost(facts.resources().find(colocation.with()).orElseThrow());
        return trials.staysBehind(follower, clone, true).orElse(true);
    }

    private static boolean isWithPromoted(ColocationConstraint colocation) {
        return colocation.withRole().filter(Actions::isPromoted).isPresent();
    }

    /// Whether another colocation leaves it no choice.
    private static boolean isBound(Facts facts, ColocationConstraint colocation) {
        return facts.colocations().all().stream().filter(each -> each.weight() >= Score.LIMIT && each.with().equals(colocation.with()))
                .filter(Res41FollowsThePromotion::isWithPromoted)
                .anyMatch(each -> facts.colocations().areTied(each.resource(), colocation.resource()));
    }

    private static Optional<Problem> problem(Facts facts, ColocationConstraint colocation, Resource resource) {
        List<Primitive> members = facts.resources().primitives(resource).toList();
        long held = Stickiness.of(facts, resource);
        if (held < colocation.weight()) {
            return Optional.empty();
        }
        Problem problem = Problem.of(
                "%s does not follow the promoted instance of %s: the score of %s is %d; expected more than %d (the stickiness)."
                        .formatted(resource.name(), colocation.with(), colocation.name(), colocation.weight(), held), resource.id(),
                colocation.id())
                .because("After another node is promoted, clients can reach the wrong instance.");
        Problem explained = members.size() < 2 ? problem : problem.because("The stickiness of a group is the sum over its members.");
        long enough = 2 * held;
        return Optional.of(enough >= Score.LIMIT || facts.topology().find(colocation.id(), ColocationConstraint.class).isEmpty() ? explained
                : explained.choice(Remedy.change("Set the score of %s to %d".formatted(colocation.name(), enough), colocation.id(),
                        ColocationConstraint.class, each -> each.withScore(Optional.of(new Score(Long.toString(enough)))))));
    }
}
