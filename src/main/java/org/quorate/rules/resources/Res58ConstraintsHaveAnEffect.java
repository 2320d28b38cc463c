package org.quorate.rules.resources;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Bundle;
import org.quorate.model.CibRule;
import org.quorate.model.Clone;
import org.quorate.model.ColocationSetConstraint;
import org.quorate.model.Constraint;
import org.quorate.model.LocationConstraint;
import org.quorate.model.OrderSetConstraint;
import org.quorate.model.Resource;
import org.quorate.model.ResourceSet;
import org.quorate.model.Score;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;

/// RES-34 speaks of a colocation without a score.
final class Res58ConstraintsHaveAnEffect extends BuiltInRule {

    Res58ConstraintsHaveAnEffect() {
        super(declare("RES-58"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Stream<Problem> ofResources = Stream.concat(facts.resources().topLevel().flatMap(whole -> evenly(facts, whole).stream()),
                TimedPreferences.outweighed(facts).map(problem -> problem.withCase("timed")));
        return Stream.concat(facts.topology().all(Constraint.class).flatMap(constraint -> switch (constraint) {
            case ColocationSetConstraint colocation -> loose(constraint, colocation.sets());
            case OrderSetConstraint order when order.kind().filter("Serialize"::equalsIgnoreCase).isEmpty() ->
                    loose(constraint, order.sets());
            case LocationConstraint location when location.place() instanceof LocationConstraint.ByRules(List<CibRule> rules) ->
                    rules.stream().flatMap(rule -> flaw(facts, location, rule).stream()).limit(1);
            default -> Stream.empty();
        }), ofResources);
    }

    private static Stream<Problem> loose(Constraint constraint, List<ResourceSet> sets) {
        return sets.size() != 1 || sets.getFirst().isSequential() || sets.getFirst().option("kind").isPresent() ? Stream.empty()
                : Stream.of(Problem.of("Constraint %s has no effect: its only resource set has sequential=false."
                        .formatted(constraint.name()), constraint.id())
                        .withCase("not-sequential").at("sequential")
                        .because("Members of a non-sequential set depend only on other sets, not on each other."));
    }

    private static Optional<Problem> flaw(Facts facts, LocationConstraint location, CibRule rule) {
        List<CibRule.NodeExpression> asked = rule.expressions().stream().filter(CibRule.NodeExpression.class::isInstance)
                .map(CibRule.NodeExpression.class::cast).toList();
        boolean isTwice = rule.booleanOp().filter("or"::equalsIgnoreCase).isEmpty() && asked.stream()
                .filter(each -> each.attribute().equals("#uname") && each.operation().equals("eq")).flatMap(each -> each.value().stream())
                .map(name -> name.toLowerCase(Locale.ROOT)).distinct().count() > 1;
        return isTwice ? Optional.of(Problem.of("A rule in %s matches no node: it combines different node names with \"and\"."
                .formatted(location.name()), location.id()).withCase("two-names"))
                : asked.stream().map(CibRule.NodeExpression::attribute)
                        .filter(name -> Set.of("uname", "kind").contains(name) && facts.toldAttributes().unknown().contains(name))
                        .findFirst()
                        .map(name -> Problem.of("A rule in %s uses the attribute %s, which no node has. Did you mean #%s?"
                                .formatted(location.name(), name, name), location.id()).withCase("missing-hash").atValue(name));
    }

    /// pcs gives each preference INFINITY, unless it is told another score.
    private static Optional<Problem> evenly(Facts facts, Resource whole) {
        List<LocationConstraint> locations = facts.locations().of(whole);
        if (locations.size() < 2 || !facts.locations().isSymmetric() || whole instanceof Clone || whole instanceof Bundle
                || !facts.locations().isLookedForEverywhere(whole)) {
            return Optional.empty();
        }
        List<Node> allowed = facts.locations().allowed(whole);
        boolean isEven = allowed.size() == facts.nodes().all().size() && allowed.size() > 1
                && allowed.stream().allMatch(node -> facts.locations().score(whole, node).orElse(0) >= Score.LIMIT);
        return !isEven ? Optional.empty() : Optional.of(Problem
                .of("%s prefers every node with score INFINITY, so the preferences have no effect.".formatted(whole.name()),
                        locations.stream().map(Constraint::id).toList()).withCase("equal-scores")
                .because("The first-choice node needs a higher score than the others, and no score exceeds INFINITY."));
    }
}
