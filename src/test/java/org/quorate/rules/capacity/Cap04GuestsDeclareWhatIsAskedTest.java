package org.quorate.rules.capacity;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Cap04GuestsDeclareWhatIsAskedTest {

    private final Cap04GuestsDeclareWhatIsAsked rule = new Cap04GuestsDeclareWhatIsAsked();

    @Test
    void theGuestDeclaresNothing() {
        RuleVerdict.of(rule, inGuest()).finds(on("A", "vm1").at("memory").stating("g1")).about("A", "vm1");
    }

    @Test
    void theGuestDeclaresIt() {
        RuleVerdict.of(rule, inGuest().entry("g1", "memory", "2048")).findsNothing();
    }

    private static Designs inGuest() {
        return Designs.cluster().nodes(2).property("placement-strategy", "balanced").guest("vm1", "g1")
                .resource("A").demand("A", "memory", "1024").confine("A", "g1");
    }
}
