package org.quorate.rules.fencing.coverage;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Fen08GuestVmManagedTest {

    private final Fen08GuestVmManaged rule = new Fen08GuestVmManaged();

    @Test
    void unmanaged() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm1", "g1").meta("vm1", "is-managed", "false"))
                .finds(on("vm1").at("is-managed").stating("g1")).everyFixRemoves();
    }

    @Test
    void maintenanceOfItsGroup() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm1", "g1").group("G", "vm1").meta("G", "maintenance", "true"))
                .finds(on("vm1").at("maintenance").stating("g1", "G")).everyFixRemoves();
    }

    @Test
    void managed() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm1", "g1").meta("vm1", "is-managed", "true")).findsNothing();
    }
}
