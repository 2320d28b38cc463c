package org.quorate.rules.quorum;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Quo25RemotesDoNotVoteTest {

    private final Quo25RemotesDoNotVote rule = new Quo25RemotesDoNotVote();

    @Test
    void remotesAreCounted() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).remote("r1").guest("vm1", "g1").quorum("expected_votes", "5"))
                .finds(on().at("expected_votes").stating("5", "2")).everyFixRemoves();
    }

    @Test
    void onlyVotersAreCounted() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).remote("r1").guest("vm1", "g1")).findsNothing();
    }
}
