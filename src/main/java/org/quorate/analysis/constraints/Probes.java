package org.quorate.analysis.constraints;

import java.util.List;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Nodes;
import org.quorate.analysis.resources.Resources;
import org.quorate.model.Resource;
import org.quorate.model.Topology;

/// How many probes the first start of the whole cluster asks for: each resource on each node where it may be looked for.
///
/// Source: Pacemaker Explained, "resource-discovery"; crm_simulate 2.1.5 gives 3088 for 16 hosts, 64 guests and 64 services,
/// 2064 with exclusive services
///
/// @param count      of probes
/// @param everywhere resources that are looked for on all nodes although they could be confined: those that are neither
///                   VMs of guest nodes nor connections nor fence devices
public record Probes(long count, List<Resource> everywhere) {

    public static Probes of(Topology topology, Resources resources, Nodes nodes, Locations locations) {
        List<Resource> everywhere = resources.topLevel().filter(resource -> locations.isLookedForEverywhere(resource))
                .filter(resource -> resources.primitives(resource).allMatch(topology::isService)).toList();
        long clusterNodes = nodes.of(Node.Kind.CLUSTER).count();
        long count = resources.topLevel().flatMap(resources::primitives).filter(primitive -> !topology.isFenceDevice(primitive))
                .mapToLong(primitive -> !topology.isService(primitive) ? clusterNodes
                        : locations.isLookedForEverywhere(primitive) ? nodes.all().size() : locations.allowed(primitive).size()).sum();
        return new Probes(count, everywhere);
    }
}
