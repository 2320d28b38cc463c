package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Res01OrderingCycleTest {

    private final Res01OrderingCycle rule = new Res01OrderingCycle();

    @Test
    void threeInACircle() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("A").resource("B").resource("C").order("A", "B").order("B", "C").order("C", "A"))
                .finds(
                        on("ord-A-B", "ord-B-C", "ord-C-A").ofCase("loop").stating("A", "B", "C"))
                .about("ord-A-B", "ord-B-C", "ord-C-A").everyFixRemoves();
    }

    @Test
    void againstTheGroup() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("A").resource("B").group("g", "A", "B").order("B", "A"))
                .finds(on("ord-B-A").ofCase("loop").stating("A", "B")).about("ord-B-A").everyFixRemoves();
    }

    @Test
    void aMemberThatIsThereTwice() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("A").resource("B").group("g", "A", "B", "A"))
                .finds(on("g").ofCase("repeated-member").stating("A")).everyFixRemoves();
    }

    @Test
    void aChain() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).resource("A").resource("B").resource("C").order("A", "B").order("B", "C")).findsNothing();
    }
}
