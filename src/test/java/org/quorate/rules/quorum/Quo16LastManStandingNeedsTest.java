package org.quorate.rules.quorum;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Quo16LastManStandingNeedsTest {

    private final Quo16LastManStandingNeeds rule = new Quo16LastManStandingNeeds();

    @Test
    void withoutWaitForAllAndWithWeights() {
        RuleVerdict.of(rule, Designs.cluster().nodes(8).votes("node1", 2).quorum("last_man_standing", "1"))
                .finds(
                        on().ofCase("no-wait-for-all").at("last_man_standing").stating("wait_for_all"),
                        on().ofCase("uneven-votes").at("last_man_standing")).everyFixRemoves();
    }

    @Test
    void both() {
        RuleVerdict.of(rule, Designs.cluster().nodes(8).quorum("last_man_standing", "1").quorum("wait_for_all", "1")).findsNothing();
    }
}
