package org.quorate.simulate.whatif.outage;

import org.quorate.analysis.values.TimedStep;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.FailureResponse;

/// An operation of a recovery that outlasts its timeout on one node.
///
/// @param action as in [org.quorate.analysis.operations.OperationTimes#of]
/// @param node   where it is performed; for a live migration, the source
public record TimedOut(String instance, String action, String node, TimedStep step, FailureResponse response, Retry retry, Timing timing) {

    /// What follows a failed start or promotion.
    public enum Retry {
        /// The scheduler may choose another node.
        ELSEWHERE,
        /// The resource stays stopped or blocked, by `on-fail`.
        NEVER,
        /// No `migration-threshold` ends the attempts on this node.
        FOR_EVER,
        /// All other eligible nodes fail in the same way, and are not simulated one by one.
        EVERYWHERE
    }

    /// Times are in ms.
    ///
    /// @param precedesPlan whether the DC plans the recovery only afterwards. The times then count from the detection of the events,
    ///                     and otherwise from the events.
    /// @param end          when the last attempt on this node times out
    /// @param latest       the same at worst
    /// @param cleanup      the duration of the stop that follows a failed start or promotion
    public record Timing(boolean precedesPlan, int attempts, long begin, long end, long latest, long cleanup) {
    }

    public String resource() {
        return Assignment.resource(instance);
    }

    /// Whether it takes an instance or a role away from its node.
    public boolean isDeparture() {
        return isDeparture(action);
    }

    public static boolean isDeparture(String action) {
        return action.equals("stop") || action.equals("demote") || action.equals("migrate_to");
    }

    /// Whether the instance stays where it is, and nothing more is done to it. A stop that is repeated never succeeds either.
    public boolean blocks() {
        return isDeparture() && (response == FailureResponse.BLOCKED || (action.equals("stop") && response == FailureResponse.RECOVERED));
    }

    /// Whether Pacemaker recovers from it by a stop of the instance.
    public boolean forcesStop() {
        return isDeparture() && !action.equals("stop") && !blocks();
    }

    /// Whether it keeps the instance from running on its node.
    public boolean bansNode() {
        return !isDeparture() && (!action.equals("promote") || retry == Retry.ELSEWHERE || retry == Retry.EVERYWHERE);
    }

    /// Returns the action as a noun.
    public String noun() {
        return noun(action);
    }

    public static String noun(String action) {
        return switch (action) {
            case "promote" -> "promotion";
            case "demote" -> "demotion";
            case "migrate_to" -> "live migration";
            default -> action;
        };
    }
}
