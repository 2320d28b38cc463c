package org.quorate.rules.fencing.levels;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Fen21LevelReferencesTest {

    private final Fen21LevelReferences rule = new Fen21LevelReferences();

    @Test
    void noSuchDevice() {
        RuleVerdict.of(rule, Designs.cluster().nodes(1).fenceEach().level("node1", 1, "fence-node2"))
                .finds(on("fl-node1-1").stating("fence-node2")).everyFixRemoves();
    }

    @Test
    void oneOfTwo() {
        RuleVerdict.of(rule, Designs.cluster().nodes(1).fenceEach().level("node1", 1, "fence-node1", "nosuch"))
                .finds(on("fl-node1-1").stating("nosuch")).everyFixRemoves();
    }

    @Test
    void noSuchNode() {
        RuleVerdict.of(rule, Designs.cluster().nodes(1).fenceEach().level("elsewhere", 1, "fence-node1"))
                .finds(on("fl-elsewhere-1").stating("elsewhere"))
                .everyFixRemoves();
    }

    @Test
    void bothExist() {
        RuleVerdict.of(rule, Designs.cluster().nodes(1).fenceEach().level("node1", 1, "fence-node1")).findsNothing();
    }

    @Test
    void aDeviceForTheWatchdogWithAnotherNameIsAsGoodAsMissing() {
        RuleVerdict.of(rule, Designs.cluster().nodes(1).fenceEach().sbd().property("stonith-watchdog-timeout", "10").fence("own", "fence_watchdog", "node1")
                .level("node1", 1, "own")).finds(on("fl-node1-1", "own")).cites("fence_watchdog");
        RuleVerdict.of(rule, Designs.cluster().nodes(1).fenceEach().sbd().property("stonith-watchdog-timeout", "10").fence("watchdog", "fence_watchdog", "node1")
                .level("node1", 1, "watchdog")).findsNothing();
    }

    @Test
    void soIsOneWithoutATimeAndOneOfAnotherAgent() {
        RuleVerdict.of(rule, Designs.cluster().nodes(1).fenceEach().fence("watchdog", "fence_watchdog", "node1").level("node1", 1, "watchdog"))
                .finds(on("fl-node1-1", "watchdog")).cites("stonith-watchdog-timeout");
        RuleVerdict.of(rule, Designs.cluster().nodes(1).fenceEach().property("stonith-watchdog-timeout", "10").fence("watchdog", "fence_ipmilan", "node1").level("node1", 1, "watchdog"))
                .finds(on("fl-node1-1", "watchdog")).cites("fence_watchdog");
    }

    @Test
    void theWatchdogNeedsNoDevice() {
        RuleVerdict.of(rule, Designs.cluster().nodes(1).fenceEach().sbd().property("stonith-watchdog-timeout", "10")
                .level("node1", 1, "watchdog")).findsNothing();
    }
}
