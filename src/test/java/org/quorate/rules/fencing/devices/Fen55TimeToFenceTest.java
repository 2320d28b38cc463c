package org.quorate.rules.fencing.devices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.ScenarioRun;
import org.quorate.simulate.whatif.WhatIf;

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

    @Test
    void theWaitsOfAnAgentAddToItsEstimate() {
        Designs design = Designs.cluster().nodes(2).fence("f", "fence_ipmilan", "node1").param("f", "power_wait", "27");
        RuleVerdict.of(rule, design).finds(on("f").ofCase("power-cycle").at("stonith-timeout").stating("62s", "60s")).everyFixRemoves();
    }

    @Test
    void pacemakerEndsTheWaitForACrashKernel() {
        Designs design = Designs.cluster().nodes(2).fence("dump", "fence_kdump", "node1");
        RuleVerdict.of(rule, design).findsNothing();
        RuleVerdict.of(rule, design.param("dump", "timeout", "90"))
                .finds(on("dump").ofCase("kdump").at("stonith-timeout").stating("90s", "60s")).everyFixRemoves();
    }

    private static Designs watchdogs(String wait) {
        return Designs.cluster().nodes(3).sbd().property("stonith-watchdog-timeout", wait);
    }

    @ParameterizedTest
    @CsvSource({"51s, watchdog-margin", "70s, watchdog-margin", "72s, watchdog-wait"})
    void theTimeoutMustOutlastTheWatchdogWait(String wait, String caseId) {
        RuleVerdict.of(rule, watchdogs(wait)).finds(on().ofCase(caseId).at("stonith-timeout").stating("60s", wait)).everyFixRemoves();
    }

    @Test
    void aFifthMoreThanTheWatchdogWaitIsEnough() {
        RuleVerdict.of(rule, watchdogs("50s")).findsNothing();
        RuleVerdict.of(rule, watchdogs("70s").property("stonith-timeout", "84s")).findsNothing();
    }

    /// The downtimes were measured in the lab.
    @ParameterizedTest
    @CsvSource({"3000, 60s, 24, false", "40000, 60s, 118, true", "40000, 120s, 106, false"})
    void fencingOfARunningNodeWaitsForTheNewMembership(String token, String timeout, long measured, boolean isRepeated) throws Exception {
        Designs design = Designs.cluster().nodes(3).fenceEach().resource("web").totem("token", token).property("stonith-timeout", timeout);
        Outcome outcome = ScenarioRun.play(WhatIf.of(design.facts()), List.of(List.of("stop-fails:web"))).getLast();

        assertThat(outcome.downtimes().get("web").typical() / 1000).isBetween(measured - 3, measured + 3);
        if (isRepeated) {
            RuleVerdict.of(rule, design).finds(on().ofCase("membership").at("stonith-timeout").stating("60s", "102s")).everyFixRemoves();
        } else {
            RuleVerdict.of(rule, design).findsNothing();
        }
    }
}
