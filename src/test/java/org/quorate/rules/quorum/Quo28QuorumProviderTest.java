package org.quorate.rules.quorum;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Quo28QuorumProviderTest {

    private final Quo28QuorumProvider rule = new Quo28QuorumProvider();

    @Test
    void none() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).quorum("provider", ""))
                .finds(on().ofCase("missing").at("provider")).everyFixRemoves();
    }

    @Test
    void misspelt() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).quorum("provider", "votequorum"))
                .finds(on().ofCase("unknown").at("provider").stating("votequorum")).everyFixRemoves();
    }

    @Test
    void aKnownOneAndADesignThatLeavesItToTheExport() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).quorum("provider", "corosync_ykd")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(3)).findsNothing();
    }
}
