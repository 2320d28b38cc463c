package org.quorate.advice.cure;

import java.util.List;
import java.util.Optional;
import org.quorate.model.Clone;
import org.quorate.model.Replica;
import org.quorate.model.edit.Edit;

/// Makes the replicas of a promotable clone synchronous.
final class ReplicateSynchronously implements Cure {

    @Override
    public List<Candidate> against(Trouble trouble) {
        return AddStandby.replicated(trouble).filter(clone -> clone.replicas().stream().anyMatch(ReplicateSynchronously::lags))
                .map(clone -> new Candidate(Edit.put("Replicate %s synchronously".formatted(clone.name()), synchronous(clone)),
                        Optional.of(clone.id()), Candidate.Effort.CONFIGURATION)
                        .needing("Set synchronous replication in the configuration of %s itself. Each commit then waits for a standby."
                                .formatted(clone.child())))
                .toList();
    }

    private static boolean lags(Replica replica) {
        return replica.mode().orElse(Replica.Mode.ASYNCHRONOUS) == Replica.Mode.ASYNCHRONOUS;
    }

    private static Clone synchronous(Clone clone) {
        return clone.withReplicas(clone.replicas().stream()
                .map(each -> lags(each) ? new Replica(each.node(), each.primary(), Optional.of(Replica.Mode.SYNCHRONOUS), each.site())
                        : each)
                .toList());
    }
}
