package org.quorate.rules.resources;

import java.util.LinkedHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.AgentNeeds;
import org.quorate.finding.Severity;
import org.quorate.model.Clone;
import org.quorate.model.ClusterPart;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.OperationRemedy;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;

final class Res30NotificationsAreOn extends BuiltInRule {

    Res30NotificationsAreOn() {
        super(declare("RES-30").inputs(RequiredInputs.CIB.only(ClusterPart.RESOURCES, ClusterPart.PARAMETERS))
                .goalImpact(GoalImpact.RESTART).caseImpact(GoalImpact.SIMULATED, "no-start", "no-clone")
                .fixExemption(FixExemption.LIFTS_REPORTED_BAN));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().all(Primitive.class).filter(primitive -> !AgentNeeds.mayHaveUnseenClone(facts, primitive))
                .filter(primitive -> AgentNeeds.lacksNotifications(facts, primitive) || AgentNeeds.missesPromotions(facts, primitive)
                        || AgentNeeds.missesStops(facts, primitive))
                .collect(Collectors.groupingBy(facts.resources()::outermost, LinkedHashMap::new, Collectors.toList()))
                .entrySet().stream().map(each -> problem(facts, each.getKey(), each.getValue().getFirst()));
    }

    private static Problem problem(Facts facts, Resource outermost, Primitive primitive) {
        if (AgentNeeds.missesStops(facts, primitive)) {
            Resource holder = outermost instanceof Clone ? outermost : primitive;
            return Problem.of("%s does not remove lost members: %s needs notify=true on %s."
                    .formatted(primitive.name(), primitive.agent(), holder.name()), outermost.id(), primitive.id())
                    .withCase("members").at(AgentNeeds.NOTIFY).as(Severity.WARNING)
                    .because("After a node is lost, the other instances can hang while they wait for it.")
                    .fix(notifying(facts, holder));
        }
        if (AgentNeeds.missesPromotions(facts, primitive)) {
            return Problem.of("Replicas of %s are not notified of a promotion: %s requires notify=true on %s."
                    .formatted(primitive.name(), primitive.agent(), outermost.name()), outermost.id(), primitive.id())
                    .withCase("replicas").at(AgentNeeds.NOTIFY)
                    .fix(notifying(facts, outermost));
        }
        return outermost instanceof Clone clone
                ? Problem.of("%s cannot start: %s requires notify=true on %s.".formatted(primitive.name(), primitive.agent(), clone.name()),
                        clone.id(), primitive.id())
                        .withCase("no-start").at(AgentNeeds.NOTIFY).fix(notifying(facts, clone))
                : Problem.of("%s cannot start: %s requires a promotable clone with notify=true."
                        .formatted(primitive.name(), primitive.agent()), primitive.id()).withCase("no-clone");
    }

    private static Edit notifying(Facts facts, Resource holder) {
        Edit edit = Remedy.setMeta(holder, AgentNeeds.NOTIFY, "true");
        for (Primitive each : facts.resources().primitives(holder).toList()) {
            edit = OperationRemedy.withAdvisedTimeouts(edit, facts, each, "notify");
        }
        return edit;
    }
}
