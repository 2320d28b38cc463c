package org.quorate.simulate.found;

import java.util.Locale;
import org.quorate.simulate.schedule.NodeState;

/// The condition of a node in a cluster status.
public enum NodeCondition {

    ONLINE, STANDBY, MAINTENANCE,
    /// still joining the cluster
    PENDING,
    /// known to run nothing
    OFFLINE,
    /// must be fenced, whether it is lost or still runs
    UNCLEAN;

    static NodeCondition of(NodeState node, boolean awaitsFencing) {
        if (awaitsFencing) {
            return UNCLEAN;
        } else if (node.pending()) {
            return PENDING;
        } else if (!node.online()) {
            return OFFLINE;
        }
        return node.maintenance() ? MAINTENANCE : node.standby() ? STANDBY : ONLINE;
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
