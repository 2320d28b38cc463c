package org.quorate.simulate.whatif.placement;

import org.quorate.simulate.schedule.Reason;

/// Maps the scheduler's reasons to their names in JSON output.
final class SchedulerWords {

    private SchedulerWords() {
    }

    static String of(Reason reason) {
        return switch (reason) {
            case TARGET_ROLE -> "to-be-stopped";
            case REFUSED -> "refused";
            case MISCONFIGURED -> "misconfigured";
            case UNNOTIFIED -> "no-notifications";
            case UNNAMED -> "node-not-named";
            case NO_FENCING_DEVICE -> "no-fence-device";
            case UNMANAGED -> "unmanaged";
            case STOP_ALL -> "stop-all-resources";
            case TICKET -> "ticket";
            case LOCKED -> "shutdown-lock";
            case CAPACITY -> "capacity";
            case COLOCATION -> "colocation";
            case INSTANCES -> "enough-instances";
            case GROUP -> "group";
            case BANNED, KEPT_DOWN -> "banned";
            case FAILED -> "failed-everywhere";
            case NO_NODE -> "no-node";
            case QUORUM -> "no-quorum";
            case ORDER -> "order";
            case CIRCLE -> "circle";
            case DEADLOCK -> "deadlock";
            case GUEST -> "machine-down";
            case FENCING, STARTUP_FENCING, UNFENCING -> "starts-wait";
            case UNFENCED -> "may-still-run";
            case HELD -> "held";
            case PENDING -> "node-joining";
            case UNEXPLAINED -> "unexplained";
        };
    }
}
