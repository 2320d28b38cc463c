package org.quorate.compose.services;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.software.ClusterSoftware;
import org.quorate.model.Design;
import org.quorate.model.DistributionDefaults;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;

/// Gives new services the paths that their agents need on the design's distribution.
public final class AgentPaths {

    private AgentPaths() {
    }

    /// Completes an edit that adds primitives or changes their agents.
    public static Design complete(Design before, Design after) {
        Topology topology = after.topology();
        DistributionDefaults defaults = of(topology);
        List<Primitive> completed = new ArrayList<>();
        for (Primitive now : topology.all(Primitive.class).toList()) {
            Optional<Primitive> old = before.topology().find(now.id(), Primitive.class);
            if (old.isEmpty()) {
                completed.add(defaults.completed(now));
            } else if (!old.get().agent().equals(now.agent()) && old.get().template().equals(now.template())) {
                completed.add(defaults.completed(withoutPathsOf(old.get(), now, defaults)));
            }
        }
        return completed.isEmpty() ? after : after.withTopology(topology.withElements(topology.elements().with(completed)));
    }

    public static DistributionDefaults of(Topology topology) {
        return new DistributionDefaults(ClusterSoftware.of(topology).distribution());
    }

    /// Removes the parameters of the earlier agent, unless the user has edited them.
    private static Primitive withoutPathsOf(Primitive old, Primitive now, DistributionDefaults defaults) {
        Primitive unedited = defaults.completed(old.withInstanceAttributes(List.of()));
        return now.instanceAttributes().equals(unedited.instanceAttributes()) ? now.withInstanceAttributes(List.of()) : now;
    }
}
