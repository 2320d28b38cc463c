package org.quorate.simulate.schedule;

import java.util.Optional;
import org.quorate.analysis.nodes.Node;

/// A node that must be fenced, according to a cluster status.
///
/// @param failure   the operation whose failure requires it
/// @param host      where the VM or container of a guest node runs
/// @param isPlanned whether the scheduler requests the fencing, for which it usually needs quorum and a fence device
public record FenceTarget(String node, Node.Kind kind, Cause cause, Optional<FailedOperation> failure, Optional<String> host,
        boolean isPlanned) {

    public enum Cause {
        LOST("the node left the cluster unexpectedly"),
        UNSEEN("the node has not joined since the cluster started (startup-fencing)"),
        UNRESPONSIVE("the node is a Corosync member, but its controller is down or was rejected"),
        REQUESTED("the node attribute terminate is set"),
        OPERATION("an operation has failed on the node"),
        NO_QUORUM("the node has no quorum, and no-quorum-policy requires fencing"),
        TICKET("a resource on the node has lost a ticket with loss-policy=fence"),
        CONNECTION("the connection to the node is lost"),
        STRANDED("no cluster node can take over the connection to the node"),
        GUEST("the VM or container of the node, or its connection, has failed"),
        HOST("the host of the node must be fenced");

        private final String text;

        Cause(String text) {
            this.text = text;
        }

        /// Whether the node still takes part in the cluster.
        public boolean isAlive() {
            return this == REQUESTED || this == OPERATION || this == NO_QUORUM || this == TICKET;
        }
    }

    /// The cause in words, after "because".
    public String why() {
        return failure.map(each -> "the %s of %s has failed%s".formatted(each.operation(), each.resource(),
                each.operation().equals("stop") ? "" : " (on-fail=fence)")).orElse(cause.text);
    }
}
