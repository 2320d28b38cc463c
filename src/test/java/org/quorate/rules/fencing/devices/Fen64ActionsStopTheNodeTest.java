package org.quorate.rules.fencing.devices;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Fen64ActionsStopTheNodeTest {

    private final Fen64ActionsStopTheNode rule = new Fen64ActionsStopTheNode();

    @ParameterizedTest
    @CsvSource({"a, pcmk_off_action, reboot, outlets-in-turn", "b, pcmk_off_action, on, no-effect", "b, action, status, no-effect"})
    void oneOutletStaysOn(String device, String parameter, String action, String caseId) {
        RuleVerdict.of(rule, twoPdus().level("node1", 1, "a", "b").param(device, parameter, action))
                .finds(on(device).ofCase(caseId).at(parameter)).everyFixRemoves();
    }

    @ParameterizedTest
    @CsvSource({"b, pcmk_off_action, reboot", "a, pcmk_reboot_action, on", "a, action, reboot"})
    void bothOutletsAreOffAtOnce(String device, String parameter, String action) {
        RuleVerdict.of(rule, twoPdus().level("node1", 1, "a", "b").param(device, parameter, action)).findsNothing();
    }

    @Test
    void aSeparateDeviceForOnMustComeLast() {
        RuleVerdict.of(rule, withDeviceForOn().level("node1", 1, "a", "b", "a-on")).findsNothing();
        RuleVerdict.of(rule, withDeviceForOn().level("node1", 1, "a", "a-on", "b")).finds(on("a-on").ofCase("no-effect").at("action"));
    }

    @Test
    void aBmcInTheLevelStopsTheNode() {
        RuleVerdict.of(rule, twoPdus().fenceEach().level("node1", 1, "a", "b", "fence-node1").param("a", "pcmk_off_action", "reboot"))
                .findsNothing();
    }

    @Test
    void aSingleDeviceGetsTheActionOfTheCluster() {
        Designs design = Designs.cluster().nodes(3).fenceEach().param("fence-node1", "pcmk_reboot_action", "monitor");

        RuleVerdict.of(rule, design).finds(on("fence-node1").ofCase("no-effect").at("pcmk_reboot_action")).everyFixRemoves();
        RuleVerdict.of(rule, design.property("stonith-action", "off")).findsNothing();
    }

    private static Designs twoPdus() {
        return Designs.cluster().nodes(3).fenceAt("a", "fence_apc", "node1").fenceAt("b", "fence_apc", "node1");
    }

    private static Designs withDeviceForOn() {
        return twoPdus().fence("a-on", "fence_apc", "node1").param("a-on", "ip", "a.example.org").param("a-on", "action", "on");
    }
}
