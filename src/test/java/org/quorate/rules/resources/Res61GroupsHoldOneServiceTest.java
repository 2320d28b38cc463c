package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Res61GroupsHoldOneServiceTest {

    private final Res61GroupsHoldOneService rule = new Res61GroupsHoldOneService();

    @Test
    void twoTargetsInAGroup() {
        Designs design = Designs.cluster().nodes(2).resource("a", "ocf:heartbeat:iSCSITarget").resource("b", "ocf:heartbeat:iSCSITarget");
        RuleVerdict.of(rule, design).findsNothing();
        RuleVerdict.of(rule, design.group("g", "a", "b"))
                .finds(on("g").stating("b"));
        RuleVerdict.of(rule, design.meta("g", "ordered", "false")).findsNothing();
    }
}
