package org.quorate.rules.nodes;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Nod12UniqueIdsTest {

    private final Nod12UniqueIds rule = new Nod12UniqueIds();

    @Test
    void aResourceAndAGroup() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("web").resource("db").group("web", "db"))
                .finds(on("web", "web-2").at("id").stating("2"));
    }

    @Test
    void aNodeMayHaveTheNameOfAResource() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("node1").resource("db")).findsNothing();
    }
}
