package org.quorate.rules.fencing.coverage;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Fen17DeviceUsableTest {

    private final Fen17DeviceUsable rule = new Fen17DeviceUsable();

    @Test
    void disabled() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().meta("fence-node1", "target-role", "Stopped"))
                .finds(on("fence-node1").ofCase("disabled").at("target-role")).everyFixRemoves();
    }

    @Test
    void bannedEverywhere() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().location("fence-node1", "node1", "-INFINITY")
                .location("fence-node1", "node2", "-INFINITY"))
                .finds(on("fence-node1").ofCase("banned")).everyFixRemoves();
    }

    @Test
    void oneExecutorIsEnough() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().location("fence-node1", "node1", "-INFINITY")).findsNothing();
    }

    @Test
    void aWatchdogDeviceIsKnownByItsName() {
        RuleVerdict.of(rule, byWatchdog("own")).finds(on("own").ofCase("misnamed").stating("fence_watchdog"));
        RuleVerdict.of(rule, byWatchdog("watchdog")).findsNothing();
    }

    private static Designs byWatchdog(String device) {
        return Designs.cluster().nodes(3).sbd().property("stonith-watchdog-timeout", "10").fence(device, "fence_watchdog", "node1");
    }
}
