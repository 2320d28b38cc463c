package org.quorate.rules.fencing.levels;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Fen22LevelDeviceCoversTargetTest {

    private final Fen22LevelDeviceCoversTarget rule = new Fen22LevelDeviceCoversTarget();

    @Test
    void theOtherNodesDevice() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().level("node1", 1, "fence-node2"))
                .finds(on("fl-node1-1", "fence-node2").stating("node1"))
                .about("fl-node1-1", "fence-node2").everyFixRemoves();
    }

    @Test
    void aManagementServerTakesAnotherName() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fence("vc", "fence_vmware_rest", "node2").level("node1", 1, "vc"))
                .finds(on("fl-node1-1", "vc").stating("node1")).everyFixRemoves();
    }

    @Test
    void itsOwnDevice() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().level("node1", 1, "fence-node1")).findsNothing();
    }
}
