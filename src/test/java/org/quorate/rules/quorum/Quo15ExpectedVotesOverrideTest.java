package org.quorate.rules.quorum;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.rules.RuleVerdict;

class Quo15ExpectedVotesOverrideTest {

    private final Quo15ExpectedVotesOverride rule = new Quo15ExpectedVotesOverride();

    @Test
    void quorumThatIsNeverReachedIsAnError() {
        RuleVerdict.of(rule, Designs.cluster().nodes(4).quorum("expected_votes", "9"))
                .finds(on().at("expected_votes").as(Severity.ERROR).stating("9", "4")).everyFixRemoves();
    }

    @Test
    void tooLowMakesTwoHalvesQuorate() {
        RuleVerdict.of(rule, Designs.cluster().nodes(4).quorum("expected_votes", "3"))
                .finds(on().at("expected_votes").as(Severity.ERROR).stating("3", "4")).everyFixRemoves();
    }

    @Test
    void withoutANodeListTheNumberStays() {
        RuleVerdict.of(rule, Designs.cluster().nodes(4).quorum("expected_votes", "3").corosync(each -> each.withImported(true)))
                .finds(on().at("expected_votes").as(Severity.ERROR).stating("3", "4")).offersNothing();
    }

    @Test
    void theSum() {
        RuleVerdict.of(rule, Designs.cluster().nodes(4).quorum("expected_votes", "4")).findsNothing();
    }
}
