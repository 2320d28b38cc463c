package org.quorate.rules.resources;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Severity;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.text.Names;

/// A colocation the wrong way round shows where others need its resource too.
final class Res64SharedFollowsNoUser extends BuiltInRule {

    Res64SharedFollowsNoUser() {
        super(declare("RES-64"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Map<String, List<String>> users = facts.startOrder().orders().stream()
                .filter(order -> order.isMandatory() && order.waitingAction().equals("start")
                        && order.firstAction().filter(action -> !action.equals("start")).isEmpty())
                .collect(Collectors.groupingBy(OrderConstraint::first, Collectors.mapping(OrderConstraint::then, Collectors.toList())));
        return facts.colocations().constraints().stream().filter(each -> each.weight() >= Score.LIMIT && each.nodeAttribute().isEmpty())
                .filter(each -> users.getOrDefault(each.resource(), List.of()).contains(each.with()))
                .flatMap(each -> problem(facts, each, users.getOrDefault(each.resource(), List.of())).stream());
    }

    private static Optional<Problem> problem(Facts facts, ColocationConstraint reversed, List<String> users) {
        return single(facts, reversed.with()).flatMap(leader -> {
            List<String> others = users.stream().distinct().flatMap(name -> single(facts, name).stream())
                    .filter(other -> !other.equals(leader) && !facts.startOrder().isBefore(leader, other)
                            && !facts.startOrder().isBefore(other, leader))
                    .map(Resource::name).toList();
            return others.isEmpty() ? alone(facts, reversed, leader)
                    : Optional.of(Problem.of("If %s cannot run, Pacemaker also stops %s, and therefore %s.".formatted(leader.name(),
                            reversed.resource(), Names.listed(others, 3)), reversed.id())
                            .because("%s may be reversed: it colocates %s with %s, which starts after it."
                                    .formatted(reversed.name(), reversed.resource(), leader.name())));
        });
    }

    /// Without other users, only the resource that the leader needs is stopped.
    private static Optional<Problem> alone(Facts facts, ColocationConstraint reversed, Resource leader) {
        return single(facts, reversed.resource())
                .filter(needed -> !facts.colocations().followed(facts.resources().outermost(leader))
                        .contains(facts.resources().outermost(needed)))
                .map(needed -> Problem.of("%s stops when %s is disabled or cannot run, although %s starts first."
                        .formatted(needed.name(), leader.name(), needed.name()), reversed.id()).as(Severity.INFO)
                        .because("%s may be reversed: its direction is opposite to the ordering constraint.".formatted(reversed.name())));
    }

    /// an address follows a clone on purpose
    private static Optional<Resource> single(Facts facts, String name) {
        return facts.resources().find(name).filter(resource -> !(facts.resources().outermost(resource) instanceof Clone));
    }
}
