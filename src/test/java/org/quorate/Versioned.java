package org.quorate;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.TargetVersions;

/// Sets the target version of a design.
public final class Versioned {

    private Versioned() {
    }

    public static Design to(String pacemaker, Design design) {
        return design.withTarget(new TargetVersions(Optional.of(pacemaker), Optional.empty()));
    }

    /// Sets only the platforms of the cluster nodes. The last one applies to all remaining nodes.
    public static Design on(Design design, String... platforms) {
        List<ClusterNode> nodes = new ArrayList<>();
        for (ClusterNode node : design.topology().all(ClusterNode.class).toList()) {
            nodes.add(Components.with(node, "platform", Optional.of(platforms[Math.min(nodes.size(), platforms.length - 1)])));
        }
        return design.withTopology(design.topology().withElements(design.topology().elements().with(nodes)));
    }
}
