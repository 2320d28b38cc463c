package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Res51MigrationIsPossibleTest {

    private final Res51MigrationIsPossible rule = new Res51MigrationIsPossible();

    @Test
    void itsStorageMovesAlong() {
        RuleVerdict.of(rule, machine().group("g", "fs", "vm"))
                .finds(on("vm", "fs").at("allow-migrate"));
        RuleVerdict.of(rule, machine().order("fs", "vm").colocation("vm", "fs", "INFINITY"))
                .finds(on("vm", "fs").at("allow-migrate"));
    }

    @Test
    void itsStorageStays() {
        RuleVerdict.of(rule, machine().clone("c", "fs").order("c", "vm").colocation("vm", "c", "INFINITY")).findsNothing();
        RuleVerdict.of(rule, machine().order("fs", "vm")).findsNothing();
    }

    @Test
    void theAgentCannot() {
        RuleVerdict.of(rule, machine().meta("fs", "allow-migrate", "true"))
                .finds(on("fs").at("allow-migrate").stating("ocf:heartbeat:Filesystem"));
    }

    private static Designs machine() {
        return Designs.cluster().nodes(2).resource("fs", "ocf:heartbeat:Filesystem").resource("vm", "ocf:heartbeat:VirtualDomain")
                .meta("vm", "allow-migrate", "true");
    }
}
