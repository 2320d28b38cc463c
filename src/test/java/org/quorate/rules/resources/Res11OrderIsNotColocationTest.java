package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedFix.adding;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.Components;
import org.quorate.model.OrderConstraint;
import org.quorate.rules.RuleVerdict;

class Res11OrderIsNotColocationTest {

    private final Res11OrderIsNotColocation rule = new Res11OrderIsNotColocation();

    @Test
    void theFileSystemMayBeElsewhere() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("fs", "ocf:heartbeat:Filesystem").resource("db").order("fs", "db"))
                .finds(on("ord-fs-db").stating("db", "fs")).about("ord-fs-db").everyFixRemoves();
    }

    /// colocated alone, the second could be kept from the node by the rest of its group
    @Test
    void theSecondStandsInAGroup() {
        Designs designs = Designs.cluster().nodes(2).resource("fs", "ocf:heartbeat:Filesystem").resource("ip").resource("db")
                .group("shop", "ip", "db").order("fs", "db");
        RuleVerdict.of(rule, designs).finds(on("ord-fs-db").stating("db", "fs")).everyFixRemoves();
        RuleVerdict.of(rule, designs).offers(adding("resource=shop", "with=fs"));
    }

    /// ASCS and ERS of SAP: an address in each group, one starts where the other is not
    @Test
    void theyAreKeptApart() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("fs", "ocf:heartbeat:Filesystem").resource("db").order("fs", "db")
                .colocation("db", "fs", "-5000")).findsNothing();
    }

    @Test
    void theOrderIsOptional() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("fs", "ocf:heartbeat:Filesystem").resource("db").order("fs", "db")
                .change(OrderConstraint.class, "ord-fs-db", order -> Components.with(order, "kind", Optional.of("Optional")))).findsNothing();
    }

    @Test
    void together() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("fs", "ocf:heartbeat:Filesystem").resource("db").order("fs", "db")
                .colocation("db", "fs", "INFINITY")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("a").resource("b").order("a", "b")).findsNothing();
    }
}
