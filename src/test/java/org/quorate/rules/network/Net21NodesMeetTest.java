package org.quorate.rules.network;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.rules.RuleVerdict;

class Net21NodesMeetTest {

    private final Net21NodesMeet rule = new Net21NodesMeet();

    @Test
    void aLoopbackAddress() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).addresses("node1", "127.0.1.1"))
                .finds(on("node1").ofCase("loopback").stating("127.0.1.1"));
        RuleVerdict.of(rule, Designs.cluster().nodes(1).addresses("node1", "127.0.0.1")).findsNothing();
    }

    @Test
    void networksTheOtherWayRound() {
        Designs design = Designs.cluster().nodes(2).addresses("node1", "10.0.0.1", "10.0.1.1");
        RuleVerdict.of(rule, design.addresses("node2", "10.0.0.2", "10.0.1.2")).findsNothing();
        RuleVerdict.of(rule, design.addresses("node2", "10.0.1.2", "10.0.0.2")).as(Severity.WARNING);
    }
}
