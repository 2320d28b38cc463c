package org.quorate.advice.cure;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.PropertyEdit;
import org.quorate.advice.cure.Candidate.Effort;

/// Nodes are fenced at the same time, so that none waits for one whose fencing takes long or fails.
///
/// Source: Pacemaker Explained, "Cluster Options" (`concurrent-fencing`)
final class FenceTogether implements Cure {

    @Override
    public List<Candidate> against(Trouble trouble) {
        boolean several = trouble.outcomes().stream().anyMatch(outcome -> outcome.fenced().size() > 1);
        return several && !trouble.facts().fencing().isConcurrent()
                ? List.of(Candidate.of("Set concurrent-fencing=true, so that nodes are fenced in parallel", Optional.empty(), Effort.OPTION,
                        design -> PropertyEdit.set(design, "concurrent-fencing", "true"))) : List.of();
    }
}
