package org.quorate.rules.resources;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.resources.Actions;
import org.quorate.model.Clone;
import org.quorate.model.ClusterPart;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;

/// Pacemaker drops a clone whose agent is of no kind that knows roles, and never promotes one whose agent does not do it.
final class Res08PromotableHasRoles extends BuiltInRule {

    Res08PromotableHasRoles() {
        super(declare("RES-08").inputs(RequiredInputs.CIB.only(ClusterPart.RESOURCES, ClusterPart.PARAMETERS)).goalImpact(GoalImpact.ANY)
                .caseImpact(GoalImpact.NEVER_WORKS, "no-roles", "not-ocf").fixExemption(FixExemption.LIFTS_REPORTED_BAN));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().all(Clone.class).filter(Clone::isPromotable)
                .flatMap(clone -> facts.resources().primitives(clone).filter(primitive -> !Actions.mayPromote(primitive.agent())).limit(1)
                        .map(primitive -> problem(facts, clone, primitive)));
    }

    private static Problem problem(Facts facts, Clone clone, Primitive primitive) {
        boolean dropped = !primitive.agent().standard().equals("ocf");
        Problem problem = Problem.of(dropped ? "%s is promotable, but %s uses %s, which is not an OCF agent."
                .formatted(clone.name(), primitive.name(), primitive.agent())
                : "%s is promotable, but the agent %s of %s does not support promotion."
                        .formatted(clone.name(), primitive.agent(), primitive.name()), clone.id(),
                primitive.id()).withCase(dropped ? "not-ocf" : "no-roles").at("promotable")
                .because(dropped ? "Only OCF agents support promotion, so Pacemaker ignores the clone."
                        : "The agent has no promote action, so no instance is ever promoted.");
        // whether anything else is meant to run on each node or on one, only its owner knows
        return facts.agent(primitive).is(AgentTrait.PER_NODE) ? problem.fix(plain(clone))
                : facts.agent(primitive).is(AgentTrait.EXCLUSIVE) ? problem.withCase("single-node")
                        .because("All instances run at the same time, but this agent is normally meant for one node.")
                : problem.choice(plain(clone));
    }

    private static Edit plain(Clone clone) {
        return Remedy.change("Remove promotable from %s".formatted(clone.name()), clone.id(), Clone.class,
                each -> new Clone(each.id(), each.name(), each.description(), each.child(), each.instanceAttributes(),
                        NvSet.with(each.metaAttributes(), "promotable", Optional.empty()), false, List.of(), each.foreign()));
    }
}
