package org.quorate.rules.capacity;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Cap07WholeNumbersTest {

    private final Cap07WholeNumbers rule = new Cap07WholeNumbers();

    @Test
    void halves() {
        RuleVerdict.of(rule, Designs.cluster().nodes(1).capacity("node1", "cpu", "4.5").opaque("vm1").demand("vm1", "cpu", "two"))
                .finds(on("node1").at("cpu").stating("cpu=4.5", "4"), on("vm1").at("cpu").stating("cpu=two", "0")).about("node1");
    }

    @Test
    void wholeNumbers() {
        RuleVerdict.of(rule, Designs.cluster().nodes(1).capacity("node1", "cpu", "4500").opaque("vm1").demand("vm1", "cpu", "1000")).findsNothing();
    }
}
