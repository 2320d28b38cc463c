package org.quorate.rules.remote.guests;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Rem18OrderAfterVmImpliedTest {

    private final Rem18OrderAfterVmImplied rule = new Rem18OrderAfterVmImplied();

    @Test
    void implied() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm1", "g1").resource("A").confine("A", "g1").order("vm1", "A"))
                .finds(on("ord-vm1-A", "vm1").stating("A")).about("ord-vm1-A", "vm1").everyFixRemoves();
    }

    @Test
    void aPreferenceLeavesTheOrderItsPurpose() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm1", "g1").resource("A").location("A", "g1", "INFINITY").order("vm1", "A"))
                .findsNothing();
    }

    @Test
    void anotherVm() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm1", "g1").guest("vm2", "g2").resource("A").confine("A", "g1")
                .order("vm2", "A")).findsNothing();
    }
}
