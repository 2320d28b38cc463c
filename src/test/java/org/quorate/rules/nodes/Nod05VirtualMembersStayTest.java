package org.quorate.rules.nodes;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.VirtualMachine;
import org.quorate.rules.RuleVerdict;

class Nod05VirtualMembersStayTest {

    private final Nod05VirtualMembersStay rule = new Nod05VirtualMembersStay();

    @Test
    void migratedAndNotReserved() {
        RuleVerdict.of(rule, member(true, Optional.of(false)))
                .finds(on("vm1", "node1").ofCase("migrating").at("drifting"), on("vm1", "node1").ofCase("unreserved").at("reserved"))
                .about("vm1", "node1").everyFixRemoves();
    }

    @Test
    void pinned() {
        RuleVerdict.of(rule, member(false, Optional.of(true))).findsNothing();
        RuleVerdict.of(rule, member(false, Optional.empty())).findsNothing();
    }

    private static Designs member(boolean drifting, Optional<Boolean> reserved) {
        return Designs.cluster().host("h1").vm("vm1", "h1").node("node1").on("node1", "vm1").change(VirtualMachine.class, "vm1",
                vm -> vm.withDrifting(drifting).withReserved(reserved));
    }
}
