package org.quorate.analysis;

import org.quorate.agents.AgentTrait;
import org.quorate.model.Primitive;

/// The typical durations of operations in ms, for predictions and the lab: the design's times, or else estimates.
public final class OperationTimes {

    public static final long BOOT = 35_000;
    /// Until a fence agent gives up on a device that does not respond.
    public static final long NO_RESPONSE = 10_000;

    private OperationTimes() {
    }

    /// Whether a resource runs a VM, by its link or by its agent.
    public static boolean isMachine(Facts facts, Primitive primitive) {
        return !primitive.isRemoteConnection() && (primitive.machine().isPresent() || facts.agent(primitive).is(AgentTrait.MACHINE));
    }

    public static long of(Facts facts, Primitive primitive, String action) {
        boolean isMachine = isMachine(facts, primitive);
        return primitive.times().of(action).map(seconds -> Math.max(1, seconds * 1000L)).orElseGet(() -> switch (action) {
            case "start" -> isMachine ? 5_000L : 2_000L;
            case "stop" -> (isMachine ? 10_000L : 2_000L) + Actions.waitAtStop(primitive);
            case "promote", "demote" -> 2_000L;
            case "migrate_to" -> 10_000L;
            default -> 0L;
        });
    }

    public static long ofFencing(Facts facts, FenceDevice device) {
        return switch (device.agent()) {
            case CONTROLLER, CHASSIS -> 12_000;
            case OUTLET -> 8_000;
            case HYPERVISOR -> Platform.of(device.behaviour()).isPresent() ? 60_000 : 2_000;
            case SBD -> facts.sbd().messageWait().orElse(SbdFacts.MESSAGE_WAIT);
            case KDUMP -> device.primitive().parameter("timeout").flatMap(Durations::millis).orElse(60_000L);
            case WATCHDOG, FABRIC, SOFTWARE, PRETENCE, OTHER -> 5_000;
        };
    }
}
