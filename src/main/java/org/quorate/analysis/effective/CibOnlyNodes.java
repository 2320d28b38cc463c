package org.quorate.analysis.effective;

import java.util.List;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterNode;
import org.quorate.model.Elements;
import org.quorate.model.Topology;

/// Finds nodes that are in the CIB but not in corosync.conf. They are not cluster members.
public final class CibOnlyNodes {

    private CibOnlyNodes() {
    }

    public static List<ClusterNode> in(Topology topology) {
        Cluster cluster = topology.cluster();
        boolean both = cluster.importedCib() && cluster.corosync().imported();
        List<ClusterNode> nodes = both ? topology.all(ClusterNode.class).toList() : List.of();
        return nodes.stream().allMatch(node -> node.addresses().isEmpty()) ? List.of()
                : nodes.stream().filter(node -> node.addresses().isEmpty()).toList();
    }

    /// The other way round: corosync counts their votes, and Pacemaker has not seen them.
    public static List<ClusterNode> unseen(Topology topology) {
        return topology.all(ClusterNode.class).filter(node -> topology.cluster().corosync().isUnknownToCib(node.id())).toList();
    }

    /// @return the same object where there are none
    public static Topology without(List<ClusterNode> strays, Topology topology) {
        return strays.isEmpty() ? topology
                : topology.withElements(Elements
                        .of(topology.elements().stream().filter(element -> !(element instanceof ClusterNode node && strays.contains(node)))
                                .toList()));
    }
}
