package org.quorate.rules.remote.guests;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.model.VirtualMachine;
import org.quorate.rules.RuleVerdict;

class Rem28LiveMigrationTest {

    private final Rem28LiveMigration rule = new Rem28LiveMigration();

    @Test
    void notAllowed() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).liveMigration().guest("vm1", "g1"))
                .finds(on("vm1").at("allow-migrate")).about("vm1").everyFixRemoves();
    }

    @Test
    void noSharedStorage() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).liveMigration().guest("vm1", "g1").meta("vm1", "allow-migrate", "true"))
                .finds(on("vm1", "vm1-machine").as(Severity.INFO));
    }

    @Test
    void nobodySaysWhetherItIsAskedFor() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm1", "g1"))
                .finds(on("vm1").as(Severity.INFO).stating("allow-migrate")).everyFixRemoves();
    }

    @Test
    void disksThatOneNodeHasAtATime() {
        Designs mounted = Designs.cluster().nodes(2).guest("vm1", "g1").resource("fs", "ocf:heartbeat:Filesystem");
        RuleVerdict.of(rule, mounted.colocation("vm1", "fs", "INFINITY")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm1", "g1").location("vm1", "node2", "-INFINITY")).findsNothing();
    }

    @Test
    void allowedOrNotAskedFor() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).liveMigration().guest("vm1", "g1").meta("vm1", "allow-migrate", "true")
                .change(VirtualMachine.class, "vm1",
                vm -> vm.withStorage(List.of(Designs.id("array"))))).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm1", "g1").meta("vm1", "allow-migrate", "false")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm1", "g1").param("vm1", "hypervisor", "lxc:///")).findsNothing();
    }
}
