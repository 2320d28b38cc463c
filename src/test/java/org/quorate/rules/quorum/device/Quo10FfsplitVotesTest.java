package org.quorate.rules.quorum.device;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Quo10FfsplitVotesTest {

    private final Quo10FfsplitVotes rule = new Quo10FfsplitVotes();

    @Test
    void theDeviceNeedsOneVote() {
        RuleVerdict.of(rule, Designs.cluster().nodes(4).qdevice("ffsplit"))
                .finds(on("qdevice").ofCase("votes-unset").at("votes")).everyFixRemoves();
        RuleVerdict.of(rule, Designs.cluster().nodes(4).qdevice("ffsplit", "votes", "3"))
                .finds(on("qdevice").ofCase("device-votes").at("votes").stating("3")).everyFixRemoves();
    }

    @Test
    void everyNodeNeedsOneVote() {
        RuleVerdict.of(rule, Designs.cluster().nodes(4).votes("node3", 2).qdevice("ffsplit", "votes", "1"))
                .finds(on("qdevice", "node3").at("algorithm").stating("2")).about("qdevice", "node3").everyFixRemoves();
    }

    @Test
    void oneVoteEach() {
        RuleVerdict.of(rule, Designs.cluster().nodes(4).qdevice("ffsplit", "votes", "1")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(4).qdevice("lms")).findsNothing();
    }
}
