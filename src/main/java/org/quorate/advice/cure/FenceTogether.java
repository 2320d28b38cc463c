package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.software.PropertyEdit;
import org.quorate.model.edit.Edit;
import org.quorate.rules.ResourceRemedy;

/// Nodes are fenced at the same time, so that none waits for one whose fencing takes long or fails. An SBD device must allow that too,
/// or each node waits for the `msgwait` of the others. Each node has its own slot on the disks, so the device needs no limit.
///
/// Source: Pacemaker Explained, "Cluster Options" (`concurrent-fencing`), "Fencing" (`pcmk_action_limit`)
final class FenceTogether implements Cure {

    private static final String LIMIT = "pcmk_action_limit";

    @Override
    public List<Candidate> against(Trouble trouble) {
        if (trouble.outcomes().stream().noneMatch(outcome -> outcome.fenced().size() > 1)) {
            return List.of();
        }
        EditSequence edits = new EditSequence(trouble);
        List<String> settings = new ArrayList<>();
        if (!trouble.facts().fencing().isConcurrent()) {
            edits.apply(Edit.of("", design -> PropertyEdit.set(design, "concurrent-fencing", "true")));
            settings.add("concurrent-fencing=true");
        }
        for (FenceDevice device : trouble.facts().fencing().devices()) {
            if (device.agent() == FenceAgent.SBD && device.primitive().parameter(LIMIT).isEmpty()) {
                edits.apply(ResourceRemedy.setParameter(device.primitive(), LIMIT, "-1"));
                settings.add("%s=-1 for %s".formatted(LIMIT, device.name()));
            }
        }
        String label = "Set %s, so that nodes are fenced in parallel".formatted(String.join(" and ", settings));
        return settings.isEmpty() ? List.of() : List.of(new Candidate(edits.edit(label), Optional.empty(), Effort.OPTION));
    }
}
