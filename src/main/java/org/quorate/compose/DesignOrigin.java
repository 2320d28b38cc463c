package org.quorate.compose;

import org.quorate.model.Cluster;
import org.quorate.model.Topology;

/// Tells a design that describes a deployed cluster from a plan. Edits must not invent or move values that such a cluster uses.
public final class DesignOrigin {

    private DesignOrigin() {
    }

    /// Whether the configuration was read from the files or the output of a cluster.
    public static boolean isImported(Topology topology) {
        Cluster cluster = topology.cluster();
        return cluster.hasCib() || cluster.corosync().imported() || !cluster.unknown().isEmpty();
    }
}
