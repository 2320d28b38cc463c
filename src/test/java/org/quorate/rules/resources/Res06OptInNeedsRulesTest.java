package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Res06OptInNeedsRulesTest {

    private final Res06OptInNeedsRules rule = new Res06OptInNeedsRules();

    @Test
    void withoutAnyRule() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).property("symmetric-cluster", "false").resource("A").resource("B")
                .location("A", "node1", "0"))
                .finds(on("B")).about("B").everyFixRemoves();
    }

    @Test
    void everythingAdmitted() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).property("symmetric-cluster", "false").resource("A")
                .location("A", "node1", "0")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("A")).findsNothing();
    }
}
