package org.quorate.analysis.agents;

import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.FencePlug;
import org.quorate.model.Primitive;

/// Runs the patterns of the agents' descriptions in advance, for callers that cannot handle an error later.
public final class AgentPatterns {

    private AgentPatterns() {
    }

    /// @throws org.quorate.agents.CostlyPatternException if a pattern exceeds its budget in this cluster
    public static void tryAll(Facts facts) {
        facts.topology().all(Primitive.class).forEach(primitive -> facts.agent(primitive).tryConditions());
        for (FenceDevice device : facts.fencing().devices()) {
            device.targets().forEach(target -> FencePlug.missed(device, target));
            facts.nodes().all().forEach(node -> FencePlug.missed(device, node.name()));
        }
    }
}
