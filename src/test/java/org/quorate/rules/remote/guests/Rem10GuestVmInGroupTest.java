package org.quorate.rules.remote.guests;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Rem10GuestVmInGroupTest {

    private final Rem10GuestVmInGroup rule = new Rem10GuestVmInGroup();

    @Test
    void aMemberAfterTheVm() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm1", "g1").resource("A").group("G", "vm1", "A"))
                .finds(on("vm1", "G").stating("g1")).about("vm1", "G");
    }

    @Test
    void aMemberBeforeTheVm() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("fs").guest("vm1", "g1").group("G", "fs", "vm1")).findsNothing();
    }
}
