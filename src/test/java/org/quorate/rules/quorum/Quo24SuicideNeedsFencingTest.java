package org.quorate.rules.quorum;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Quo24SuicideNeedsFencingTest {

    private final Quo24SuicideNeedsFencing rule = new Quo24SuicideNeedsFencing();

    @Test
    void withoutFencing() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).property("no-quorum-policy", "suicide").property("stonith-enabled", "false"))
                .finds(on().at("no-quorum-policy")).everyFixRemoves();
    }

    @Test
    void withFencing() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).property("no-quorum-policy", "suicide")).findsNothing();
    }
}
