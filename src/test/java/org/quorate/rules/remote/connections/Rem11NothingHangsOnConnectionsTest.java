package org.quorate.rules.remote.connections;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Rem11NothingHangsOnConnectionsTest {

    private final Rem11NothingHangsOnConnections rule = new Rem11NothingHangsOnConnections();

    @Test
    void anOrder() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").resource("A").order("A", "r1"))
                .finds(on("ord-A-r1", "r1")).everyFixRemoves();
    }

    @Test
    void aColocationWithAGuest() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm1", "g1").resource("A").colocation("A", "g1", "INFINITY"))
                .finds(on("col-A-g1", "vm1").stating("g1")).everyFixRemoves();
    }

    @Test
    void aLocation() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").resource("A").location("A", "r1", "100").resource("B")
                .order("A", "B")).findsNothing();
    }
}
