package org.quorate.rules.quorum.device;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Quo14ExpectedVotesBesideDeviceTest {

    private final Quo14ExpectedVotesBesideDevice rule = new Quo14ExpectedVotesBesideDevice();

    @Test
    void theDeviceHasNoVotes() {
        RuleVerdict.of(rule, Designs.cluster().nodes(4).quorum("expected_votes", "5").qdevice("ffsplit"))
                .finds(on("qdevice").ofCase("votes-unset").at("expected_votes").stating("5")).everyFixRemoves();
    }

    @Test
    void tooFewAreLeftForNodes() {
        RuleVerdict.of(rule, Designs.cluster().nodes(4).quorum("expected_votes", "2").qdevice("ffsplit", "votes", "1"))
                .finds(on("qdevice").ofCase("too-few").at("expected_votes").stating("2", "1")).everyFixRemoves();
    }

    @Test
    void expectedVotesAreDerived() {
        RuleVerdict.of(rule, Designs.cluster().nodes(4).qdevice("ffsplit", "votes", "1")).findsNothing();
    }
}
