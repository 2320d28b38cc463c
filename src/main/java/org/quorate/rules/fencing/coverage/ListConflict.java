package org.quorate.rules.fencing.coverage;

import java.util.List;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.fencing.FenceTargets;
import org.quorate.rules.Problem;
import org.quorate.rules.fencing.TargetRemedy;

/// Explains why a device does not fence a node that one of its lists names.
final class ListConflict {

    private ListConflict() {
    }

    /// The devices whose agents have their own target list beside Pacemaker's.
    static List<FenceDevice> candidates(Facts facts) {
        return facts.fencing().devices().stream().filter(device -> device.enabled() && !device.behaviour().words(Verb.TARGETS).isEmpty())
                .toList();
    }

    static Problem explain(Problem problem, List<FenceDevice> candidates, String node) {
        for (FenceDevice device : candidates) {
            FenceTargets targets = TargetRemedy.targets(device);
            List<String> parameters = targets.parametersNaming(node);
            if (!parameters.isEmpty() && !targets.has(node)) {
                return problem.because("%s names %s only in %s. The node must be in both Pacemaker's list and the agent's own list."
                        .formatted(device.name(), node, String.join(" and ", parameters)));
            }
        }
        return problem;
    }
}
