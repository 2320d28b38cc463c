package org.quorate.export.pcs;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.model.ClusterNode;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Topology;

/// The nodes of every kind that the old version has in its CIB or corosync.conf, and that the new version lacks.
record RemovedNodes(List<String> names) {

    static RemovedNodes between(Topology before, Topology after) {
        Set<String> names = namesIn(before);
        names.removeAll(namesIn(after));
        // A design that lists no cluster nodes leaves them as they are.
        if (after.all(ClusterNode.class).findAny().isEmpty()) {
            before.all(ClusterNode.class).forEach(node -> names.remove(node.name()));
        }
        return new RemovedNodes(List.copyOf(names));
    }

    private static Set<String> namesIn(Topology topology) {
        Set<String> names = new LinkedHashSet<>();
        topology.all(ClusterNode.class).forEach(node -> names.add(node.name()));
        Facts.of(topology).nodes().all().forEach(node -> names.add(node.name()));
        topology.all(RemoteNodeEntry.class).forEach(entry -> names.add(entry.name()));
        return names;
    }
}
