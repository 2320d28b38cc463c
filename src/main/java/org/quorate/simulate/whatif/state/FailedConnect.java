package org.quorate.simulate.whatif.state;

/// The attempt of a cluster node to connect to a remote node that runs, but does not answer it.
///
/// @param node the cluster node
public record FailedConnect(String node, Kind kind) {

    public enum Kind {
        /// The connection migrates from a cluster node that still holds it.
        MIGRATION,
        /// The holder is lost, and resources run on the remote node.
        TAKEOVER,
        /// No resource runs on the remote node.
        START,
        /// The start is repeated on the target of a failed migration.
        REPEAT
    }

    /// Whether Pacemaker fences the remote node for it.
    public boolean losesNode() {
        return kind == Kind.MIGRATION || kind == Kind.TAKEOVER;
    }

    public boolean isOfMigration() {
        return kind == Kind.MIGRATION || kind == Kind.REPEAT;
    }
}
