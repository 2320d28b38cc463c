package org.quorate.export.pcs;

import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.SbdFacts;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterNode;
import org.quorate.model.Topology;

/// What decides whether pcs insists on `auto_tie_breaker`. It does with watchdog-only SBD, whenever a command leaves an even number of
/// nodes and no quorum device. It then sets the option itself, but only in a stopped cluster.
///
/// Source: pcs 0.11.5 lib/sbd.py (`atb_has_to_be_enabled`), lib/commands/cluster.py (`add_nodes`, `remove_nodes`), quorum.py, sbd.py
///
/// @param isWatchdogOnly whether SBD runs without disks
/// @param isOn           whether corosync.conf has the option
record TieBreakerState(boolean isWatchdogOnly, boolean isOn) {
    static final String OPTION = "auto_tie_breaker";
    static final TieBreakerState WITHOUT_SBD = new TieBreakerState(false, false);

    /// The state when the script starts. SBD changes only with the stop of the cluster, after the commands for corosync.conf.
    static TieBreakerState atStart(Facts before, Facts after, boolean changesSbd) {
        SbdFacts running = changesSbd || !after.sbd().isRunning() ? before.sbd() : after.sbd();
        return new TieBreakerState(running.isWithoutDisks(), isOn(before));
    }

    static boolean isRequired(Facts facts) {
        return facts.sbd().isWithoutDisks() && canSplitEvenly(facts.topology());
    }

    /// Whether `pcs stonith sbd enable` sets the option on the way to the later design.
    static boolean isSetByEnablingSbd(Facts before, Facts after) {
        return !before.sbd().isWithoutDisks() && !isOn(before) && isRequired(after);
    }

    /// The setup of a design gets the option from pcs. The files of a cluster are taken as they are.
    private static boolean isOn(Facts facts) {
        Cluster cluster = facts.topology().cluster();
        boolean isOfCluster = cluster.corosync().imported() || cluster.property("have-watchdog").isPresent();
        boolean isSetBySetup = !isOfCluster && isRequired(facts);
        return cluster.corosync().isQuorumOptionOn(OPTION) || facts.sbd().breaksTies() || isSetBySetup;
    }

    private static boolean canSplitEvenly(Topology topology) {
        return topology.quorumDevice().isEmpty() && topology.all(ClusterNode.class).count() % 2 == 0;
    }

    /// Whether pcs looks at the number of nodes.
    boolean countsNodes(boolean hasDevice) {
        return isWatchdogOnly && !isOn && !hasDevice;
    }

    TieBreakerState turned(boolean on) {
        return new TieBreakerState(isWatchdogOnly, on);
    }
}
