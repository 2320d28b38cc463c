package org.quorate.simulate.sweep;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.replicas.ReplicaSet;
import org.quorate.analysis.resources.Resources;
import org.quorate.model.Primitive;
import org.quorate.model.Replica;
import org.quorate.model.Resource;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.impact.ServiceEffect.DataRisk;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.reach.Reach;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.ReplicaState;
import org.quorate.simulate.whatif.state.Warning;

/// Finds the services that an outcome can cost committed data: those of a replicated resource, and those that need one.
public final class DataRisks {

    private final Facts facts;
    private final ClusterCondition after;
    private final Map<Primitive, DataRisk> sources = new HashMap<>();

    DataRisks(Facts facts, Outcome outcome) {
        this.facts = facts;
        after = outcome.after();
        for (ReplicaState replicas : after.replication().states()) {
            ReplicaSet set = replicas.set();
            if (outcome.warnings().stream().anyMatch(warning -> isLoss(warning, replicas.resource()))) {
                sources.put(set.resource(), DataRisk.POSSIBLE);
            } else if (successors(replicas, outcome).anyMatch(node -> isUnverified(set, node)) && !electsSynchronous(replicas)) {
                sources.put(set.resource(), DataRisk.UNKNOWN);
            }
        }
    }

    private static boolean isLoss(Warning warning, String resource) {
        return warning.danger() == Warning.Danger.DATA_LOSS && warning instanceof Warning.Replicas own && own.resource().equals(resource);
    }

    /// Whether the agent has compared the new primary with a replica that is specified as synchronous.
    private boolean electsSynchronous(ReplicaState replicas) {
        ReplicaSet set = replicas.set();
        return set.hasKnownRules() && set.agent().is(AgentTrait.ELECTS_REPLICA)
                && replicas.current().stream().anyMatch(node -> set.specifiedMode(node).equals(Optional.of(Replica.Mode.SYNCHRONOUS)));
    }

    /// Returns the nodes that take over from another primary. After a cold start, any absent replica can have been the primary.
    private Stream<String> successors(ReplicaState replicas, Outcome outcome) {
        List<Fate> fates = outcome.fates().stream().filter(fate -> fate.resource().equals(replicas.resource())).toList();
        boolean isReplaced = Event.ColdStart.isAmong(outcome.events())
                ? !after.running().roles(replicas.resource()).keySet().containsAll(replicas.members())
                : fates.stream().anyMatch(fate -> fate.role().before() && !(fate.role().after() && fate.from().equals(fate.to())));
        return fates.stream().filter(fate -> isReplaced && fate.isPromotedAnew()).flatMap(fate -> fate.to().stream());
    }

    /// Whether only an assumption says that the replica on a node has all commits.
    public static boolean isUnverified(ReplicaSet set, String node) {
        return set.hasKnownRules() ? set.specifiedMode(node).isEmpty() : !set.agent().is(AgentTrait.SELF_CONTAINED);
    }

    DataRisk of(Services.Unit unit) {
        DataRisk worst = DataRisk.NONE;
        for (Map.Entry<Primitive, DataRisk> source : sources.entrySet()) {
            if (source.getValue().compareTo(worst) > 0 && needs(facts, after, unit.resource(), source.getKey())) {
                worst = source.getValue();
            }
        }
        return worst;
    }

    /// Whether a service, the VM of its guest node or the server of its storage contains a resource, or is ordered or colocated after it.
    public static boolean needs(Facts facts, ClusterCondition condition, Resource service, Primitive source) {
        return neededBy(facts, condition, service).test(source);
    }

    /// The same for a caller that asks about many resources.
    public static Predicate<Primitive> neededBy(Facts facts, ClusterCondition condition, Resource service) {
        Resources resources = facts.resources();
        SchedulingProblem problem = condition.running().problem();
        Set<String> users = new HashSet<>(Set.of(service.name()));
        for (Primitive member : resources.primitives(service).toList()) {
            users.addAll(Reach.of(facts).storageServers(member.name()));
            for (String instance : problem.instances(member.name())) {
                Optional.ofNullable(condition.placement().get(instance)).flatMap(problem::container).ifPresent(users::add);
            }
        }
        Set<String> earlier = new HashSet<>();
        Set<String> leaders = new HashSet<>();
        users.stream().flatMap(name -> resources.find(name).stream()).map(resources::outermost).forEach(user -> {
            earlier.addAll(facts.startOrder().upTo(user));
            leaders.addAll(facts.colocations().followedLeaders(user));
        });
        return source -> {
            String holder = resources.outermost(source).name();
            return earlier.contains(holder) || leaders.contains(facts.colocations().leader(holder));
        };
    }
}
