package org.quorate.rules.fencing.devices;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Fen55TimeToFenceTest {

    private final Fen55TimeToFence rule = new Fen55TimeToFence();

    private static Designs azure() {
        return Designs.cluster().nodes(2).fence("f", "fence_azure_arm", "node1", "node2");
    }

    @Test
    void theDefaultIsTooShort() {
        RuleVerdict.of(rule, azure()).finds(on("f").ofCase("cloud").at("stonith-timeout").stating("60s", "900s"))
                .cites("stonith-timeout")
                .everyFixRemoves();
    }

    @Test
    void timeForOneDeviceOrForAll() {
        RuleVerdict.of(rule, azure().param("f", "pcmk_reboot_timeout", "900")).findsNothing();
        RuleVerdict.of(rule, azure().property("stonith-timeout", "900s")).findsNothing();
    }

    @Test
    void machinesOfOnesOwn() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach()).findsNothing();
    }

    @Test
    void aFewSecondsAreTooFewForAnyMachine() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fence("f", "fence_ipmilan", "node1").property("stonith-timeout", "5s"))
                .finds(on("f").ofCase("power-cycle").at("stonith-timeout").stating("5s", "20s")).everyFixRemoves();
    }
}
