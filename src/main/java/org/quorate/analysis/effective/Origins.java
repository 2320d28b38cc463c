package org.quorate.analysis.effective;

import java.util.stream.Stream;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterNode;
import org.quorate.model.ClusterPart;
import org.quorate.model.Corosync;
import org.quorate.model.Resource;
import org.quorate.model.Topology;

/// Whose silence says something. A design that was drawn says everything that its cluster has. An imported one says only what its files can
/// say: a CIB does not know corosync's options, and a corosync.conf knows no fence device.
///
/// @param cib      whether resources, constraints and cluster properties are known
/// @param corosync whether the options, links and votes of corosync are known
/// @param sbd      whether a design without SBD means a cluster without it: `/etc/sysconfig/sbd` is in neither file
public record Origins(boolean cib, boolean corosync, boolean sbd) {

    public static Origins of(Topology topology) {
        Cluster cluster = topology.cluster();
        boolean fromCib = cluster.importedCib();
        boolean fromCorosync = cluster.corosync().imported();
        boolean cib = !fromCorosync || fromCib || !cluster.properties().isEmpty() || topology.all(Resource.class).findAny().isPresent();
        boolean corosync = !fromCib || fromCorosync || isConnected(topology);
        boolean partial = Stream.of(ClusterPart.PROPERTIES, ClusterPart.RESOURCES, ClusterPart.FENCE_DEVICES, ClusterPart.PARAMETERS)
                .anyMatch(cluster.unknown()::contains);
        return new Origins(cib && !partial, corosync, cluster.sbd().isPresent() || !fromCib && !fromCorosync);
    }

    /// Whether the fence devices are known, be it from a part of the CIB.
    public boolean hasDevices(Cluster cluster) {
        return cib || !cluster.unknown().isEmpty()
                && Stream.of(ClusterPart.FENCE_DEVICES, ClusterPart.PARAMETERS).noneMatch(cluster.unknown()::contains);
    }

    /// Whether somebody has drawn what corosync connects. An option that was told is not yet the whole file.
    private static boolean isConnected(Topology topology) {
        return !topology.cluster().corosync().links().isEmpty()
                || topology.all(ClusterNode.class).anyMatch(node -> !node.addresses().isEmpty());
    }

    /// Whether there is only a corosync.conf, and that does without a list of nodes: over udp it may, and before corosync 3 `interface`
    /// could list their addresses.
    public boolean lacksNodeList(Topology topology) {
        Corosync options = topology.cluster().corosync();
        return !cib && topology.all(ClusterNode.class).findAny().isEmpty() && (options.transport().filter("udp"::equals).isPresent()
                || options.layout().contains("memberaddr") || options.layout().contains("mcastaddr"));
    }
}
