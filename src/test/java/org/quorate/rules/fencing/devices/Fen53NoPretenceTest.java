package org.quorate.rules.fencing.devices;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Fen53NoPretenceTest {

    private final Fen53NoPretence rule = new Fen53NoPretence();

    @ParameterizedTest
    @ValueSource(strings = {"null", "fence_dummy", "fence_heuristics_ping"})
    void aDeviceThatDoesNothing(String agent) {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fence("f1", agent, "node1"))
                .finds(on("node1").ofCase("only-device").stating("f1"));
    }

    @Test
    void beforeARealOne() {
        RuleVerdict
                .of(rule,
                        Designs.cluster().nodes(2).fenceEach().fence("f1", "null", "node1").level("node1", 1, "f1").level("node1", 2,
                                "fence-node1"))
                .finds(on("node1").ofCase("before-others").stating("f1"));
    }

    @Test
    void heuristicsHoldBackARealOne() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().fence("ping", "fence_heuristics_ping", "node1")
                .level("node1", 1, "ping", "fence-node1")).findsNothing();
    }

    @Test
    void aFailingTestDeviceDoesNotHideTheNextLevel() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().fence("f1", "fence_dummy", "node1").param("f1", "mode", "fail")
                .level("node1", 1, "f1").level("node1", 2, "fence-node1")).findsNothing();
    }
}
