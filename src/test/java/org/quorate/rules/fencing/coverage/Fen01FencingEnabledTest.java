package org.quorate.rules.fencing.coverage;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Fen01FencingEnabledTest {

    private final Fen01FencingEnabled rule = new Fen01FencingEnabled();

    @Test
    void disabled() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).fenceEach().property("stonith-enabled", "false"))
                .finds(on().at("stonith-enabled")).everyFixRemoves();
    }

    @Test
    void theNameOfNewerVersions() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).fenceEach().property("fencing-enabled", "no"))
                .finds(on().at("fencing-enabled")).everyFixRemoves();
    }

    @Test
    void enabledByDefault() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).fenceEach()).findsNothing();
    }
}
