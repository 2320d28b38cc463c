package org.quorate.simulate.schedule;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.AgentDemand;
import org.quorate.analysis.agents.AgentNeeds;
import org.quorate.analysis.replicas.ReplicaSet;
import org.quorate.model.Clone;
import org.quorate.model.ElementId;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Topology;
import org.quorate.model.Value;

/// Writes into a configuration what its agents will not do, so that any scheduler plans without it.
final class AgentLimits {

    /// Marks a clone whose `promoted-max` is the agent's limit, and not the configured one.
    static final String FEWER_PROMOTED = "agent-promotes-fewer";

    private AgentLimits() {
    }

    /// @param blocked further resources that cannot start, by name
    /// @param started the primitives whose agent has not refused
    static Topology in(Facts facts, Map<String, Reason> blocked, Set<String> started) {
        Topology topology = withReplicas(facts);
        Map<ElementId, Resource> limited = new LinkedHashMap<>();
        topology.all(Primitive.class).flatMap(primitive -> refusal(facts, primitive).filter(_ -> !started.contains(primitive.name()))
                .map(reason -> stopped(primitive, reason)).or(() -> fewerPromoted(facts, primitive)).stream())
                .forEach(each -> limited.put(each.id(), each));
        blocked.forEach((name, reason) -> topology.named(Resource.class, name)
                .ifPresent(each -> limited.putIfAbsent(each.id(), stopped(each, reason))));
        return limited.isEmpty() ? topology : topology.withElements(topology.elements().with(List.copyOf(limited.values())));
    }

    private static Resource stopped(Resource resource, Reason reason) {
        return withMeta(withMeta(resource, "target-role", "Stopped"), ResourceReading.REFUSAL, reason.name());
    }

    private static Topology withReplicas(Facts facts) {
        Topology topology = facts.topology();
        List<Resource> replicated = new ArrayList<>();
        for (ReplicaSet set : ReplicaSet.of(facts)) {
            Resource resource = set.resource();
            for (Map.Entry<String, String> meta : ReplicaMeta.of(set).entrySet()) {
                resource = withMeta(resource, meta.getKey(), meta.getValue());
            }
            replicated.add(resource);
        }
        return replicated.isEmpty() ? topology : topology.withElements(topology.elements().with(replicated));
    }

    private static Optional<Resource> fewerPromoted(Facts facts, Primitive primitive) {
        return facts.resources().cloneOf(primitive.name()).filter(Clone::isPromotable)
                .flatMap(clone -> Stream.concat(Stream.of(0).filter(_ -> AgentNeeds.listsNoNode(facts, primitive)),
                        AgentDemand.unmet(facts.resources(), primitive).stream().flatMap(demand -> demand.promoted().stream().boxed()))
                        .filter(most -> most < clone.promotedMax())
                        .min(Comparator.naturalOrder())
                        .map(most -> withMeta(withMeta(clone, "promoted-max", most.toString()), FEWER_PROMOTED, "true")));
    }

    private static Resource withMeta(Resource resource, String name, String value) {
        return resource.withMetaAttributes(NvSet.with(resource.metaAttributes(), name, Optional.of(Value.of(value))));
    }

    private static Optional<Reason> refusal(Facts facts, Primitive primitive) {
        if (!facts.fencing().isEnabled() && facts.agent(primitive).is(AgentTrait.NEEDS_FENCING)) {
            return Optional.of(Reason.REFUSED);
        }
        if (AgentNeeds.isTakenAsUnnotified(facts, primitive)) {
            return Optional.of(Reason.UNNOTIFIED);
        }
        if (isOnUnnamed(facts, primitive)) {
            return Optional.of(Reason.UNNAMED);
        }
        return AgentDemand.unmet(facts.resources(), primitive).stream().filter(demand -> demand.otherwise().isEmpty()).findAny()
                .map(_ -> Reason.MISCONFIGURED);
    }

    /// One refusal is one too many: the scheduler takes the agent's "not configured" for a word on all instances. Fewer instances than
    /// nodes may all find a node that is named.
    ///
    /// Source: lib/pengine/unpack.c (`unpack_rsc_op`), and crm_simulate with such a failure
    private static boolean isOnUnnamed(Facts facts, Primitive primitive) {
        return !AgentNeeds.unnamed(facts, primitive).isEmpty()
                && facts.resources().cloneOf(primitive.name()).filter(clone -> clone.meta("clone-max").isEmpty()).isPresent();
    }
}
