package org.quorate.layout.cluster;

/// The state of a node in an imported status or at a what-if step.
public enum NodeActivity {
    NORMAL(""), STANDBY("Standby"), MAINTENANCE("Maintenance"), DOWN("Down"), UNREACHABLE("Unreachable"), FENCING("Fencing"),
    FENCED("Fenced"), NOT_FENCED("Not fenced"), WAITING("Waiting"), STARTING("Starting"), ARRIVED("Moved here"),
    /// a remote node whose connection has moved
    RECONNECTED("Reconnected"),
    /// a guest node or a remote node whose connection runs nowhere
    STOPPED("Stopped"), DISCONNECTED("Disconnected"),
    /// the conditions of a cluster status
    UNCLEAN("Unclean"), OFFLINE("Offline"), PENDING("Pending"),
    /// the node works, but a service on it has lost its storage or its clients
    SERVICE_DOWN("Service down"),
    /// its connection, VM or bundle has `target-role=Stopped`
    DISABLED("Disabled"),
    /// the outline at the member that held the connection before
    LEFT("Was here");

    private final String label;

    NodeActivity(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }

    /// Whether its connection has moved to the member at which it is drawn.
    public boolean hasMoved() {
        return this == ARRIVED || this == RECONNECTED;
    }

    public boolean isFailed() {
        return this == DOWN || this == FENCING || this == FENCED || this == NOT_FENCED || this == UNCLEAN || this == OFFLINE;
    }
}
