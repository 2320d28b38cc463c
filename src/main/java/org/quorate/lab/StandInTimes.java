package org.quorate.lab;

import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Actions;
import org.quorate.analysis.Durations;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FenceDevice;
import org.quorate.analysis.Platform;
import org.quorate.analysis.SbdFacts;
import org.quorate.model.Primitive;

/// The durations of the stand-ins' operations in ms: the design's typical times, or else the defaults that predictions assume.
final class StandInTimes {

    static final long BOOT = 35_000;
    /// Until a fence agent gives up on a device that does not respond.
    static final long NO_RESPONSE = 10_000;

    private StandInTimes() {
    }

    static long of(Facts facts, Primitive primitive, String action) {
        boolean isMachine = primitive.guestNode().isPresent() || facts.agent(primitive).is(AgentTrait.MACHINE);
        return primitive.times().of(action).map(seconds -> seconds * 1000L).orElseGet(() -> switch (action) {
            case "start" -> isMachine ? 5_000L : 2_000L;
            case "stop" -> (isMachine ? 10_000L : 2_000L) + Actions.waitAtStop(primitive);
            case "promote", "demote" -> 2_000L;
            case "migrate_to" -> 10_000L;
            default -> 0L;
        });
    }

    static long ofFencing(Facts facts, FenceDevice device) {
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
