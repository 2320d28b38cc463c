package org.quorate.rules.fencing.coverage;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Fen47StartupFencingTest {

    private final Fen47StartupFencing rule = new Fen47StartupFencing();

    @Test
    void switchedOff() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).property("startup-fencing", "false"))
                .finds(on().at("startup-fencing")).everyFixRemoves();
    }

    @Test
    void unset() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3)).findsNothing();
    }
}
