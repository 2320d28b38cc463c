package org.quorate.rules.remote.guests;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Rem09GuestVmNotClonedTest {

    private final Rem09GuestVmNotCloned rule = new Rem09GuestVmNotCloned();

    @Test
    void cloned() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm1", "g1").clone("C", "vm1"))
                .finds(on("vm1", "C").stating("g1")).about("vm1", "C").everyFixRemoves();
    }

    @Test
    void inAClonedGroup() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm1", "g1").group("G", "vm1").clone("C", "G"))
                .finds(on("vm1", "C").stating("g1")).everyFixRemoves();
    }

    @Test
    void aPrimitive() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm1", "g1").guest("vm2", "g2")).findsNothing();
    }
}
