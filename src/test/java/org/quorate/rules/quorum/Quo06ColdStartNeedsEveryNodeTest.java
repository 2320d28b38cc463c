package org.quorate.rules.quorum;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Quo06ColdStartNeedsEveryNodeTest {

    private final Quo06ColdStartNeedsEveryNode rule = new Quo06ColdStartNeedsEveryNode();

    @Test
    void twoNodesWaitForEachOther() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2))
                .finds(on().at("two_node").stating("both"));
    }

    @Test
    void theQuorumDeviceIsWaitedForToo() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).qdevice("lms").quorum("wait_for_all", "1"))
                .finds(on().at("wait_for_all").stating("3"));
    }

    @Test
    void threeNodesDoNot() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3)).findsNothing();
    }

    @Test
    void whoIgnoresQuorumWaitsForNobody() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).property("no-quorum-policy", "ignore")).findsNothing();
    }

    @Test
    void fewerExpectedVotesWaitForFewerNodes() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).quorum("wait_for_all", "1").quorum("expected_votes", "2")).findsNothing();
    }
}
