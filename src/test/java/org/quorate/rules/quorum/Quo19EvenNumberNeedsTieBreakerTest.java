package org.quorate.rules.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Quo19EvenNumberNeedsTieBreakerTest {

    private final Quo19EvenNumberNeedsTieBreaker rule = new Quo19EvenNumberNeedsTieBreaker();

    @Test
    void fourNodes() {
        RuleVerdict.of(rule, Designs.cluster().nodes(4)).finds(on().at("auto_tie_breaker").stating("4")).everyFixRemoves();
    }

    @Test
    void aDeviceATieBreakerOrAnOddNumber() {
        RuleVerdict.of(rule, Designs.cluster().nodes(4).qdevice("ffsplit", "votes", "1")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(4).quorum("auto_tie_breaker", "1")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(5)).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2)).findsNothing();
    }

    @Test
    void theVotesDecideASplit() {
        Designs heavy = Designs.cluster().nodes(4).votes("node1", 2).votes("node2", 2).votes("node3", 2).votes("node4", 2);

        assertThat(rule.check(heavy.facts()).flatMap(problem -> problem.because().stream())).anyMatch(text -> text.contains("4 of 8 votes"));
        RuleVerdict.of(rule, Designs.cluster().nodes(4).votes("node1", 2)).findsNothing();
    }

    @Test
    void expectedVotesThatLetBothHalvesGoOn() {
        RuleVerdict.of(rule, Designs.cluster().nodes(4).quorum("expected_votes", "2")).findsNothing();
    }
}
