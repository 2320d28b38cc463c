package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.agents.Verb;
import org.quorate.analysis.replicas.ReplicaSet;
import org.quorate.model.Clone;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Replica;
import org.quorate.model.Value;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.text.Names;

/// Makes the replicas of a promotable clone synchronous. If a parameter of the agent selects the mode, the cure sets it.
final class ReplicateSynchronously implements Cure {

    @Override
    public List<Candidate> against(Trouble trouble) {
        List<Candidate> candidates = new ArrayList<>();
        for (Clone clone : AddStandby.replicated(trouble).toList()) {
            Optional<ReplicaSet> selected = ReplicaSet.of(trouble.facts()).stream()
                    .filter(set -> trouble.facts().resources().isIn(set.resource().name(), clone))
                    .filter(ReplicateSynchronously::lagsByParameter).findFirst();
            if (selected.isPresent()) {
                byParameter(clone, selected.get()).ifPresent(candidates::add);
            } else if (clone.replicas().stream().anyMatch(ReplicateSynchronously::lags)) {
                candidates.add(manually(clone));
            }
        }
        return candidates;
    }

    private static boolean lagsByParameter(ReplicaSet set) {
        return set.usualMode() == Replica.Mode.ASYNCHRONOUS && !set.modeParameters().isEmpty();
    }

    private static Candidate manually(Clone clone) {
        Edit edit = Edit.put("Replicate %s synchronously".formatted(clone.name()), synchronous(clone, clone.replicas()));
        return new Candidate(edit, Optional.of(clone.id()), Candidate.Effort.CONFIGURATION)
                .needing("Set synchronous replication in the configuration of %s itself. Each commit then waits for a standby."
                        .formatted(clone.child()));
    }

    private static Optional<Candidate> byParameter(Clone clone, ReplicaSet set) {
        Map<String, String> parameters = set.agent().parametersFor(Verb.REPLICATION, List.of("mode", "synchronous"));
        if (parameters.isEmpty()) {
            return Optional.empty();
        }
        String label = "Replicate %s synchronously: set %s on %s".formatted(clone.name(), Names.withValues(parameters),
                set.resource().name());
        List<Replica> replicas = clone.replicas().isEmpty() ? set.nodes().stream().map(Replica::on).toList() : clone.replicas();
        Edit ofClone = Edit.put(label, synchronous(clone, replicas));
        return Optional.of(Candidate.of(label, Optional.of(clone.id()), Candidate.Effort.CONFIGURATION,
                design -> Changes.element(ofClone.apply(design), set.resource().id(), Primitive.class, each -> with(each, parameters))));
    }

    private static Primitive with(Primitive resource, Map<String, String> parameters) {
        List<NvSet> sets = resource.instanceAttributes();
        for (Map.Entry<String, String> each : parameters.entrySet()) {
            sets = NvSet.with(sets, each.getKey(), Optional.of(Value.of(each.getValue())));
        }
        return resource.withInstanceAttributes(sets);
    }

    private static boolean lags(Replica replica) {
        return replica.mode().orElse(Replica.Mode.ASYNCHRONOUS) == Replica.Mode.ASYNCHRONOUS;
    }

    private static Clone synchronous(Clone clone, List<Replica> replicas) {
        return clone.withReplicas(replicas.stream()
                .map(each -> lags(each) ? new Replica(each.node(), each.primary(), Optional.of(Replica.Mode.SYNCHRONOUS), each.site())
                        : each)
                .toList());
    }
}
