package org.quorate.rules.remote.connections;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Rem31ConnectionNotPinnedTest {

    private final Rem31ConnectionNotPinned rule = new Rem31ConnectionNotPinned();

    @Test
    void onOneNode() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").location("r1", "node2", "-INFINITY"))
                .finds(on("r1").stating("node1")).about("r1");
    }

    @Test
    void unconstrained() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1")).findsNothing();
    }
}
