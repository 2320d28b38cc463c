package org.quorate.rules.quorum;

import static org.quorate.rules.ExpectedFix.adding;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Quo17LastManStopsAtTwoTest {

    private final Quo17LastManStopsAtTwo rule = new Quo17LastManStopsAtTwo();

    @Test
    void theLastNodeIsToGoOn() {
        RuleVerdict.of(rule, Designs.cluster().nodes(8).quorum("last_man_standing", "1").quorum("wait_for_all", "1").survive(7))
                .finds(on().ofCase("goal").at("last_man_standing").stating("8", "auto_tie_breaker")).everyFixRemoves();
    }

    @Test
    void whereNobodySaysHowManyMayFail() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).quorum("last_man_standing", "1"))
                .finds(on().ofCase("no-goal").at("last_man_standing").stating("3", "auto_tie_breaker")).everyFixRemoves();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).quorum("last_man_standing", "1")).findsNothing();
    }

    @Test
    void twoAreEnough() {
        RuleVerdict.of(rule, Designs.cluster().nodes(8).quorum("last_man_standing", "1").quorum("wait_for_all", "1").survive(6)).findsNothing();
    }

    @Test
    void aTieBreakerHelpsOneNodeAndSoIsAskedFor() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).quorum("last_man_standing", "1"))
                .offers(adding("auto_tie_breaker=1", "wait_for_all=1").asChoice());
    }
}
