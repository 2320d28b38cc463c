package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

/// Each case was placed by crm_simulate 2.1.5: started on one node, then the other one joins.
class Res37ApartAgainTest {

    private final Res37ApartAgain rule = new Res37ApartAgain();

    private static Designs sap(String ascs, String ers) {
        return Designs.cluster().nodes(2).resource("ascs").resource("e1").resource("e2").group("ers", "e1", "e2")
                .colocation("ers", "ascs", "-5000")
                .meta("ascs", "resource-stickiness", ascs).meta("ers", "resource-stickiness", ers);
    }

    @Test
    void bothStay() {
        RuleVerdict.of(rule, sap("5000", "3000")).finds(on("col-ers-ascs").at("score").stating("ers", "ascs", "-5000"))
                .about("col-ers-ascs");
    }

    @Test
    void oneMoves() {
        RuleVerdict.of(rule, sap("9000", "2000")).findsNothing();
        RuleVerdict.of(rule, sap("3000", "3000")).findsNothing();
        RuleVerdict.of(rule, sap("5000", "2500")).findsNothing();
    }

    @Test
    void neverOnOneNode() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("a").resource("b").colocation("a", "b", "-INFINITY")
                .meta("a", "resource-stickiness", "INFINITY").meta("b", "resource-stickiness", "INFINITY")).findsNothing();
    }
}
