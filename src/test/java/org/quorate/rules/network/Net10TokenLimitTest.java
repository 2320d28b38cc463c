package org.quorate.rules.network;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Net10TokenLimitTest {

    private final Net10TokenLimit rule = new Net10TokenLimit();

    @Test
    void above() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).totem("token", "400000")).finds(on().at("token").stating("400", "300"))
                .everyFixRemoves();
    }

    @Test
    void below() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).totem("token", "5000")).findsNothing();
    }
}
