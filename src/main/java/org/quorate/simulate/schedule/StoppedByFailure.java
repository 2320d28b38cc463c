package org.quorate.simulate.schedule;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.quorate.model.Numbers;

/// A primitive that a failure in the cluster status keeps stopped, until that failure expires or is cleaned up.
///
/// Source: lib/pengine/unpack.c (`process_rsc_state`, `check_operation_expiry`)
///
/// @param node    the remote or guest node that is down for this reason
/// @param retryAt when Pacemaker starts the primitive again; empty if it needs a cleanup, or if that time is unknown or has passed
/// @param expires whether its failures expire at all
public record StoppedByFailure(String resource, Optional<String> node, Optional<Instant> retryAt, boolean expires) {

    /// Returns the primitives whose history forbids any start: by `on-fail=stop` or `reconnect_interval`, or because their remote
    /// node shuts down.
    static List<String> forbidden(ClusterState status) {
        return status.problem().items.stream().filter(item -> isSingle(item) && isForbidden(status, item)).map(item -> item.id).toList();
    }

    /// Also finds the connections and VMs that have failed on all eligible nodes.
    ///
    /// @param stable the placement after the pending actions of the status
    static List<StoppedByFailure> in(ClusterState status, Assignment stable) {
        List<StoppedByFailure> stopped = new ArrayList<>();
        for (Item item : status.problem().items) {
            Placed placed = stable.place(item.id);
            if (!isSingle(item) || placed == null || placed.runs()) {
                continue;
            }
            Optional<String> node = nodeOf(item, status.problem());
            boolean isForbidden = isForbidden(status, item);
            if (isForbidden || (node.isPresent() && placed.reason().equals(Optional.of(Reason.FAILED)))) {
                boolean expires = item.failureTimeoutMillis > 0 && !FailureHandling.blocks(item);
                TreeSet<Instant> expiries = expires ? expiries(status, item) : new TreeSet<>();
                // A ban from all nodes ends with its first part.
                Instant retryAt = isForbidden ? expiries.pollLast() : expiries.pollFirst();
                stopped.add(new StoppedByFailure(item.id, node, Optional.ofNullable(retryAt).filter(status.problem().now::isBefore),
                        expires));
            }
        }
        return stopped;
    }

    /// The connection of a guest node follows its VM.
    private static boolean isSingle(Item item) {
        return item.isPrimitive() && !item.orphan && item.container == null && item.top().variant != Variant.CLONE && !item.isBundled();
    }

    private static boolean isForbidden(ClusterState status, Item item) {
        return status.activity(item).next() == Role.STOPPED && ItemOptions.targetRole(item) != Role.STOPPED;
    }

    private static Optional<String> nodeOf(Item item, SchedulingProblem problem) {
        return item.connection ? Optional.of(item.id) : Optional.ofNullable(item.meta.get("remote-node")).filter(problem::isConnection);
    }

    /// Returns when the failures expire on each node.
    private static TreeSet<Instant> expiries(ClusterState status, Item item) {
        TreeSet<Instant> expiries = new TreeSet<>();
        for (SchedulerNode node : status.nodesWithFailures()) {
            long last = 0;
            for (Map.Entry<String, String> attribute : status.node(node.index()).attributes().entrySet()) {
                if (attribute.getKey().startsWith("last-failure-" + item.id + "#")) {
                    last = Math.max(last, Numbers.integer(attribute.getValue()).orElse(0));
                }
            }
            if (last > 0) {
                expiries.add(Instant.ofEpochSecond(last).plusMillis(item.failureTimeoutMillis));
            }
        }
        return expiries;
    }
}
