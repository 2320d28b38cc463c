package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Res13StickinessTest {

    private final Res13Stickiness rule = new Res13Stickiness();

    @Test
    void virtualMachinesWouldMoveBack() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).opaque("vm1").guest("vm2", "g2"))
                .finds(on("vm1", "vm2")).about("vm1", "vm2").everyFixRemoves();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).opaque("vm1").opaque("vm2").opaque("vm3").opaque("vm4").opaque("vm5"))
                .finds(on("vm1", "vm2", "vm3", "vm4", "vm5").stating("2"));
    }

    @Test
    void byDefaultOrByItself() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).opaque("vm1").resourceDefault("resource-stickiness", "1")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).opaque("vm1").meta("vm1", "resource-stickiness", "100")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("A")).findsNothing();
    }
}
