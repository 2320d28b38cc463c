package org.quorate.rules.capacity;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Cap10BeyondTheReferenceTest {

    private final Cap10BeyondTheReference rule = new Cap10BeyondTheReference();

    @Test
    void seventeenNodes() {
        RuleVerdict.of(rule, Designs.cluster().nodes(17))
                .finds(on().ofCase("size").stating("17", "0"));
    }

    @Test
    void within() {
        RuleVerdict.of(rule, Designs.cluster().nodes(16).guest("vm1", "g1")).findsNothing();
    }
}
