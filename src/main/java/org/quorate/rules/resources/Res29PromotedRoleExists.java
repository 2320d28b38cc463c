package org.quorate.rules.resources;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.AgentNeeds;
import org.quorate.analysis.resources.Actions;
import org.quorate.finding.Severity;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.ClusterPart;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Constraint;
import org.quorate.model.LocationConstraint;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// What is said of a promoted role has no effect where nothing is promoted.
final class Res29PromotedRoleExists extends BuiltInRule {

    private static final Set<String> ACTIONS = Set.of("promote", "demote");

    Res29PromotedRoleExists() {
        super(declare("RES-29").inputs(RequiredInputs.CIB.only(ClusterPart.RESOURCES, ClusterPart.PARAMETERS)).warnsOfFailedRecovery()
                .goalImpact(GoalImpact.ANY).caseImpact(GoalImpact.NEVER_WORKS, "never-promoted")
                .fixExemption(FixExemption.LIFTS_REPORTED_BAN));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Map<Resource, List<String>> speaking = new LinkedHashMap<>();
        facts.topology().all(Primitive.class).filter(primitive -> Actions.monitors(primitive).anyMatch(Actions::isOfPromoted))
                .forEach(primitive -> add(facts, speaking, primitive.name(), "a monitor of " + primitive.name()));
        facts.topology().all(LocationConstraint.class).filter(location -> isPromoted(location.role()) || isPromotedByRule(location))
                .forEach(location -> location.resources().forEach(name -> add(facts, speaking, name, location.name())));
        facts.colocations().all().forEach(each -> {
            if (isPromoted(each.role())) {
                add(facts, speaking, each.resource(), each.name());
            }
            if (isPromoted(each.withRole())) {
                add(facts, speaking, each.with(), each.name());
            }
        });
        facts.startOrder().orders().forEach(each -> {
            if (each.firstAction().filter(ACTIONS::contains).isPresent()) {
                add(facts, speaking, each.first(), each.name());
            }
            if (each.thenAction().filter(ACTIONS::contains).isPresent()) {
                add(facts, speaking, each.then(), each.name());
            }
        });
        speaking.keySet().removeIf(resource -> AgentNeeds.mayHaveUnseenClone(facts, resource));
        Stream<Problem> useless = facts.topology().all(Primitive.class).filter(each -> facts.agent(each).is(AgentTrait.NEEDS_PROMOTION))
                .filter(primitive -> !isPromotable(facts.resources().outermost(primitive)) && !AgentNeeds.mayHaveUnseenClone(facts,
                        primitive)
                        && !speaking.containsKey(facts.resources().outermost(primitive)))
                // RES-30 asks for the same clone
                .filter(primitive -> facts.resources().outermost(primitive) instanceof Clone
                        || !AgentNeeds.lacksNotifications(facts, primitive))
                .map(primitive -> unpromoted(primitive, facts.resources().outermost(primitive)));
        return Stream.concat(
                Stream.concat(speaking.entrySet().stream().map(each -> problem(facts, each.getKey(), each.getValue())), useless),
                facts.startOrder().orders().stream().flatMap(order -> withoutAction(facts, order).stream()));
    }

    private static Problem unpromoted(Primitive primitive, Resource outermost) {
        return outermost instanceof Clone clone
                ? Problem
                        .of("%s is never promoted because %s is not promotable.".formatted(primitive.name(), clone.name()), clone.id(),
                                primitive.id()).withCase("never-promoted")
                        .fix(Remedy.setMeta(clone, "promotable", "true"))
                : Problem.of("%s is never promoted because it is not in a promotable clone.".formatted(primitive.name()), primitive.id())
                        .withCase("never-promoted");
    }

    /// An order that names the promotion before, and not what comes after it.
    private static Optional<Problem> withoutAction(Facts facts, OrderConstraint order) {
        return Optional.of(order).filter(each -> each.thenAction().isEmpty() && each.firstAction().filter("promote"::equals).isPresent())
                .flatMap(each -> facts.resources().find(each.then())).filter(then -> !isPromotable(facts.resources().outermost(then)))
                .map(then -> remedied(facts, order, then,
                        Problem.of("%s does not wait for %s because %s has no then-action."
                                .formatted(then.name(), order.first(), order.name()), order.id(), then.id())
                                .because("then-action defaults to promote, but %s is never promoted.".formatted(then.name()))
                                .withCase("no-then-action")));
    }

    private static Problem remedied(Facts facts, OrderConstraint order, Resource then, Problem problem) {
        return facts.resources().outermost(then).equals(then)
                ? facts.resources().find(order.first()).map(first -> new Promotion(facts, first).remedied(problem, then)).orElse(problem)
                : problem.fix(Remedy.change("Start %s after the promotion".formatted(then.name()), order.id(), OrderConstraint.class,
                        each -> each.withActions("promote", "start")));
    }

    private static void add(Facts facts, Map<Resource, List<String>> speaking, String name, String who) {
        facts.resources().find(name).map(facts.resources()::outermost).filter(resource -> !isPromotable(resource)).ifPresent(resource -> {
            List<String> all = speaking.computeIfAbsent(resource, _ -> new ArrayList<>());
            if (!all.contains(who)) {
                all.add(who);
            }
        });
    }

    private static boolean isPromotable(Resource resource) {
        return switch (resource) {
            case Clone clone -> clone.isPromotable();
            case Bundle bundle -> bundle.isPromotable();
            default -> false;
        };
    }

    private static boolean isPromotedByRule(LocationConstraint location) {
        return location.place() instanceof LocationConstraint.ByRules rules
                && rules.rules().stream().anyMatch(rule -> isPromoted(rule.role()));
    }

    private static boolean isPromoted(Optional<String> role) {
        return role.filter(Actions::isPromoted).isPresent();
    }

    private static Problem problem(Facts facts, Resource resource, List<String> speaking) {
        Problem problem = Problem.of("%s is not promotable, but %s %s to its promoted role.".formatted(resource.name(),
                Names.listed(speaking, 3), Count.form(speaking.size(), "refers", "refer")), resource.id()).withCase("not-promotable");
        if (hasOnlyIdleMonitors(facts, resource, speaking)) {
            return problem.as(Severity.INFO).because("Pacemaker never runs that monitor. pcs adds it by default.");
        }
        boolean mayBe = facts.resources().primitives(resource).allMatch(each -> Actions.mayPromote(each.agent()));
        if (mayBe && resource instanceof Clone clone && facts.resources().primitives(resource).noneMatch(each -> promotes(facts, each))) {
            return problem.choice(Remedy.setMeta(clone, "promotable", "true"));
        }
        return resource instanceof Clone clone ? mayBe ? problem.fix(Remedy.setMeta(clone, "promotable", "true"))
                : problem.because("The agent does not support promotion.")
                : following(facts, problem, resource, speaking.size());
    }

    /// @param speaking the names of constraints, and the descriptions of monitors
    private static boolean hasOnlyIdleMonitors(Facts facts, Resource resource, List<String> speaking) {
        return !(resource instanceof Clone || resource instanceof Bundle)
                && facts.resources().primitives(resource).noneMatch(each -> facts.agent(each).is(AgentTrait.NEEDS_PROMOTION))
                && speaking.stream().noneMatch(name -> facts.topology().named(Constraint.class, name).isPresent());
    }

    /// An unknown agent may never promote, and the dependents of its promoted role would then stop.
    private static boolean promotes(Facts facts, Primitive primitive) {
        return AgentCatalogue.bundled().find(primitive.agent()).isPresent() || facts.agent(primitive).is(AgentTrait.NEEDS_PROMOTION)
                || Actions.monitors(primitive).anyMatch(Actions::isOfPromoted);
    }

    /// A colocation that waits for the resource's own promotion never places it.
    private static Problem following(Facts facts, Problem problem, Resource resource, int speaking) {
        List<ColocationConstraint> idle = facts.colocations().all().stream()
                .filter(each -> isPromoted(each.role()) && each.weight() > 0 && each.resource().equals(resource.name())).toList();
        Problem explained = problem;
        for (ColocationConstraint each : idle) {
            explained = explained.because("%s has no effect, so %s is not colocated with %s."
                    .formatted(each.name(), resource.name(), each.with()));
        }
        return idle.size() == 1 && speaking == 1 && facts.topology().find(idle.getFirst().id(), ColocationConstraint.class).isPresent()
                ? explained.fix(Remedy.change("Remove the role of %s from %s".formatted(resource.name(), idle.getFirst().name()),
                        idle.getFirst().id(), ColocationConstraint.class, each -> each.withDependentRole(Optional.empty())))
                : explained;
    }
}
