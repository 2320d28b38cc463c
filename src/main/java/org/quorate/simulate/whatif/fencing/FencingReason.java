package org.quorate.simulate.whatif.fencing;

import java.util.List;
import java.util.stream.Collectors;
import org.quorate.analysis.fencing.availability.FenceAvailability.Attempt;
import org.quorate.simulate.whatif.fencing.FencingPlan.Cause;

/// Why a node is fenced as it is, or is not.
public sealed interface FencingReason {

    /// The first that is tried works, and so all there is to say is why the node has to be fenced.
    record Due(Cause cause) implements FencingReason {
    }

    /// It waits in vain for the fencing of another node.
    ///
    /// @param order what has the nodes fenced one after the other
    record Behind(String node, String order) implements FencingReason {
    }

    /// Nothing covers the node.
    record NoDevice(Attempt attempt) implements FencingReason {
    }

    /// What was tried in vain, before something worked or to the end.
    record Tried(List<Attempt> attempts) implements FencingReason {

        public Tried {
            attempts = List.copyOf(attempts);
        }
    }

    /// The name that programs know it by: it stays when the text changes.
    default String word() {
        return switch (this) {
            case Due(Cause cause) -> switch (cause) {
                case GONE -> "gone";
                case APART, STRANDED -> "out-of-sight";
                case OPERATION, CONNECTION -> "operation-failed";
                case TICKET -> "ticket";
                case NO_QUORUM -> "no-quorum";
                case STORAGE -> "storage-hangs";
                case SBD_QUORUM -> "sbd-quorum";
                case SBD_ALONE -> "sbd-alone";
                case SBD_DISKS -> "sbd-disks";
                case UNSEEN, DISABLED -> "unseen";
            };
            case Behind _ -> "waits-for-fencing";
            case NoDevice _ -> "no-device";
            case Tried _ -> "tried-in-vain";
        };
    }

    /// In words, after "because".
    default String text() {
        return switch (this) {
            case Due(Cause cause) -> cause.text();
            case Behind(String node, String order) -> "fencing is queued behind %s, which cannot be fenced (%s)".formatted(node, order);
            case NoDevice(Attempt attempt) -> attempt.text();
            case Tried(List<Attempt> attempts) -> attempts.stream().map(Attempt::text).collect(Collectors.joining("; "));
        };
    }
}
