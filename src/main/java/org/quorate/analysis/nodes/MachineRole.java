package org.quorate.analysis.nodes;

import org.quorate.model.Term;

/// What a machine is in the cluster.
public enum MachineRole {
    /// runs the full stack: a cluster node
    MEMBER(Term.CLUSTER_NODE.one()),
    /// runs pacemaker-remoted, reached by a connection resource of its own
    REMOTE(Term.REMOTE_NODE.one()),
    /// a VM that the cluster manages, with pacemaker-remoted inside
    GUEST(Term.GUEST_NODE.one()),
    /// a VM that the cluster manages, its services out of sight
    OPAQUE(Term.OPAQUE_VM.one()),
    /// not in the cluster
    OUTSIDE("not in the cluster");

    private final String term;

    MachineRole(String term) {
        this.term = term;
    }

    public String term() {
        return term;
    }

    /// Whether the cluster starts and stops the machine, so that it stands where the cluster puts it.
    public boolean isManaged() {
        return this == GUEST || this == OPAQUE;
    }
}
