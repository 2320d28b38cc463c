package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.replicas.ReplicaSet;
import org.quorate.model.FailureKind;
import org.quorate.model.Primitive;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalService;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.MissingFact;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.Role;
import org.quorate.simulate.sweep.DataRisks;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Finds the promotable resources that a service needs after a cold start, and whose agents may wait for a replica that stays down.
record PromotionConditions(SearchContext context, FailureKind kind) {

    /// @param trials those of the service
    List<Assumption> of(GoalService service, Requirement requirement, List<GoalTrial> trials) {
        if (kind != FailureKind.COLD_START || !requirement.mustSurvive() || trials.isEmpty()) {
            return List.of();
        }
        Facts facts = context.whatIf().facts();
        ClusterCondition running = context.whatIf().running();
        List<Assumption> conditions = new ArrayList<>();
        for (Primitive resource : facts.topology().all(Primitive.class).toList()) {
            if (isReplicated(running.running(), resource) && !hasKnownRules(facts, resource)
                    && DataRisks.needs(facts, running, service.resource(), resource)) {
                conditions.add(new Assumption(MissingFact.PROMOTION, Optional.of(Part.of(resource.id())), resource.name(), List.of(kind),
                        List.of(), "the agent of %s promotes a replica after a power loss while another one stays down"
                                .formatted(resource.name()), Optional.empty()));
            }
        }
        return conditions;
    }

    private static boolean isReplicated(ClusterState state, Primitive resource) {
        var roles = state.roles(resource.name());
        return roles.size() > 1 && roles.containsValue(Role.PROMOTED);
    }

    /// The replicas of a bundle are not tracked.
    private static boolean hasKnownRules(Facts facts, Primitive resource) {
        return facts.agent(resource).is(AgentTrait.SELF_CONTAINED)
                || ReplicaSet.of(facts).stream().anyMatch(set -> set.resource().equals(resource) && set.restartNeed().isPresent());
    }
}
