package org.quorate.simulate.whatif.fencing;

import org.quorate.model.ElementId;

/// A guest node, or the node of a bundle, that must be fenced. No fence device targets such a node.
///
/// @param label     its name for people; the node of a bundle has that of its replica
/// @param element   the resource of its VM, or its bundle
/// @param container the instance of its VM or container
/// @param host      the node on which that instance ran
public record GuestFencing(String node, String label, ElementId element, String container, String host, Method method) {

    /// How the node is fenced, or why it is not.
    public enum Method {
        /// The host stops the VM or container.
        STOP,
        /// The host is fenced, which stops the VM or container.
        HOST_FENCING,
        /// The host is lost, but Pacemaker takes the VM or container for stopped because it does not require fencing.
        ASSUMED,
        /// A failure blocks the VM or container, so that it is not stopped.
        STOP_BLOCKED,
        /// The host is lost, and its fencing fails.
        HOST_UNFENCEABLE
    }

    public boolean isPossible() {
        return method != Method.STOP_BLOCKED && method != Method.HOST_UNFENCEABLE;
    }

    /// Returns the method in words that follow `guest1 is fenced`, or the reason that follows `guest1 cannot be fenced:`.
    public String how() {
        return switch (method) {
            case STOP -> "by stopping %s on %s".formatted(container, host);
            case HOST_FENCING -> "together with its host " + host;
            case ASSUMED -> "by assumption, because %s does not wait for the fencing of %s".formatted(container, host);
            case STOP_BLOCKED -> "the cluster cannot stop %s, and does not fence its host %s".formatted(container, host);
            case HOST_UNFENCEABLE -> "its host %s cannot be fenced".formatted(host);
        };
    }
}
