package org.quorate.rules.quorum.device;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Quo11FfsplitForEvenNumbersTest {

    private final Quo11FfsplitForEvenNumbers rule = new Quo11FfsplitForEvenNumbers();

    @Test
    void threeNodes() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).qdevice("ffsplit", "votes", "1"))
                .finds(on("qdevice").at("algorithm").stating("3")).everyFixRemoves();
    }

    @Test
    void fourNodes() {
        RuleVerdict.of(rule, Designs.cluster().nodes(4).qdevice("ffsplit", "votes", "1")).findsNothing();
    }
}
