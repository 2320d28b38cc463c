package org.quorate.rules.nodes;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Nod01UniqueNamesTest {

    private final Nod01UniqueNames rule = new Nod01UniqueNames();

    @Test
    void caseDoesNotMakeADifference() {
        RuleVerdict.of(rule, Designs.cluster().node("alpha").node("beta").node("Alpha"))
                .finds(on("alpha", "Alpha").stating("2"))
                .about("alpha", "Alpha");
    }

    @Test
    void distinctNames() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3)).findsNothing();
    }
}
