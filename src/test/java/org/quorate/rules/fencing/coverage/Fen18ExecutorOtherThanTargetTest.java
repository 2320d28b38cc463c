package org.quorate.rules.fencing.coverage;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.rules.RuleVerdict;

class Fen18ExecutorOtherThanTargetTest {

    private final Fen18ExecutorOtherThanTarget rule = new Fen18ExecutorOtherThanTarget();

    @Test
    void boundToItsTarget() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().location("fence-node1", "node2", "-INFINITY"))
                .finds(on("fence-node1", "node1")).about("fence-node1", "node1").everyFixRemoves();
    }

    @Test
    void admittedToItsTargetOnly() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceAt("f1", "fence_ipmilan", "node1").property("symmetric-cluster", "false")
                .location("f1", "node1", "0"))
                .finds(on("f1", "node1")).everyFixRemoves();
    }

    @Test
    void keptOffItsTarget() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().location("fence-node1", "node1", "-INFINITY")).findsNothing();
    }

    @Test
    void anotherDeviceFencesTheNode() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().location("fence-node1", "node2", "-INFINITY").fenceAt("f2", "fence_vmware_rest", "node1"))
                .finds(on("fence-node1", "node1").as(Severity.WARNING));
    }
}
