package org.quorate.rules.network;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.rules.RuleVerdict;

class Net08ConsensusAboveTokenTest {

    private final Net08ConsensusAboveToken rule = new Net08ConsensusAboveToken();

    @Test
    void below() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).totem("token", "5000").totem("consensus", "4000"))
                .finds(on().at("consensus").stating("4000", "1.2", "5650")).everyFixRemoves();
    }

    @Test
    void twoNodesSufferLess() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).totem("token", "5000").totem("consensus", "4000"))
                .finds(on().at("consensus").as(Severity.WARNING).stating("4000", "1.2", "5000"));
    }

    @Test
    void enoughOrDerived() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).totem("consensus", "4380")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(3).totem("token", "5000")).findsNothing();
    }
}
