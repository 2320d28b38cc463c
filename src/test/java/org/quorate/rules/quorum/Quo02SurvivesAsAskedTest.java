package org.quorate.rules.quorum;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.MissingData;
import org.quorate.rules.RuleVerdict;

class Quo02SurvivesAsAskedTest {

    private final Quo02SurvivesAsAsked rule = new Quo02SurvivesAsAsked();

    @Test
    void fourNodesSurviveOneLoss() {
        RuleVerdict.of(rule, Designs.cluster().nodes(4).survive(2))
                .finds(on().ofCase("survival").stating("2", "1"));
    }

    @Test
    void expectedVotesThatAreNeverReached() {
        RuleVerdict.of(rule, Designs.cluster().nodes(4).quorum("expected_votes", "9").survive(1))
                .finds(on().ofCase("never-quorate").stating("1"));
    }

    @Test
    void fiveNodesSurviveTwo() {
        RuleVerdict.of(rule, Designs.cluster().nodes(5).survive(2)).findsNothing();
    }

    @Test
    void nothingIsAskedFor() {
        RuleVerdict.of(rule, Designs.cluster().nodes(4)).lacks(MissingData.SURVIVAL_GOAL);
    }
}
