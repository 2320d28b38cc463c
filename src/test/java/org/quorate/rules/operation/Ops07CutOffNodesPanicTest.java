package org.quorate.rules.operation;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Ops07CutOffNodesPanicTest {

    private final Ops07CutOffNodesPanic rule = new Ops07CutOffNodesPanic();

    @Test
    void stop() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fence("scsi", "fence_scsi", "node1", "node2"))
                .finds(on("scsi")).about("scsi").everyFixRemoves();
    }

    @Test
    void panicOrPower() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fence("scsi", "fence_scsi", "node1", "node2").property("fence-reaction",
                "panic")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach()).findsNothing();
    }
}
