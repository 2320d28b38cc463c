package org.quorate.app.panel.stack;

/// A daemon of the cluster's software.
///
/// Source: Pacemaker Explained, "Pacemaker Architecture"
enum Daemon {

    CONTROLD("controld", "coordinates the node; one controld is elected DC"),
    EXECD("execd", "starts, stops and monitors resources"),
    SCHEDULERD("schedulerd", "decides where resources run"),
    FENCED("fenced", "fences failed or unreachable nodes"),
    BASED("based", "stores the CIB and syncs it between nodes"),
    ATTRD("attrd", "manages node attributes"),
    PACEMAKERD("pacemakerd", "starts and respawns the six daemons above"),
    COROSYNC("corosync", "provides membership, quorum and messaging"),
    REMOTED("pacemaker-remoted", "runs resources on remote and guest nodes");

    private final String word;
    private final String task;

    Daemon(String word, String task) {
        this.word = word;
        this.task = task;
    }

    String word() {
        return word;
    }

    /// What it does.
    String task() {
        return task;
    }
}
