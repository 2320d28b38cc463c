package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Res03MutualColocationTest {

    private final Res03MutualColocation rule = new Res03MutualColocation();

    @Test
    void both() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("A").resource("B").colocation("A", "B", "INFINITY")
                .colocation("B", "A", "INFINITY"))
                .finds(on("col-A-B", "col-B-A").stating("B")).about("col-A-B", "col-B-A").everyFixRemoves();
    }

    @Test
    void one() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("A").resource("B").colocation("A", "B", "INFINITY")).findsNothing();
    }
}
