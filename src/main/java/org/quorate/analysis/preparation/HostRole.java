package org.quorate.analysis.preparation;

import java.util.Locale;
import org.quorate.analysis.nodes.Node;

/// The purpose for which a machine is prepared.
public enum HostRole {
    CLUSTER_NODE, REMOTE_NODE, GUEST_NODE, QNETD_HOST;

    static HostRole of(Node node) {
        return switch (node.kind()) {
            case REMOTE -> REMOTE_NODE;
            case GUEST -> GUEST_NODE;
            default -> CLUSTER_NODE;
        };
    }

    /// Such as `cluster node`.
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
