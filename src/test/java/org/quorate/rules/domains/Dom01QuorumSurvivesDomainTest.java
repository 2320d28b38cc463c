package org.quorate.rules.domains;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.finding.Fix;
import org.quorate.finding.Severity;
import org.quorate.model.Network;
import org.quorate.rules.RuleVerdict;

class Dom01QuorumSurvivesDomainTest {

    private final Dom01QuorumSurvivesDomain rule = new Dom01QuorumSurvivesDomain();

    @Test
    void threeOfFiveInARack() {
        RuleVerdict.of(rule, Designs.cluster().rack("A").rack("B").hosts(5).place("host1", "A").place("host2", "A").place("host3", "A")
                        .place("host4", "B").place("host5", "B"))
                .finds("The loss of rack A takes quorum: 2 votes are left together, and 3 are needed.").about("A");
    }

    @Test
    void oneVoteIsNeeded() {
        RuleVerdict.of(rule, Designs.cluster().rack("A").hosts(2).place("host1", "A").place("host2", "A").quorum("two_node", "1"))
                .finds("The loss of rack A takes quorum: 0 votes are left together, and 1 is needed.");
    }

    @Test
    void spread() {
        RuleVerdict.of(rule, Designs.cluster().rack("A").rack("B").rack("C").hosts(5).place("host1", "A").place("host2", "A").place("host3", "B")
                .place("host4", "B").place("host5", "C")).findsNothing();
    }

    @Test
    void theSwitchOfAllLinks() {
        RuleVerdict.of(rule, Designs.cluster().hosts(3).network("ring", Network.Purpose.CLUSTER).switches("sw1", "ring").link(0, "ring"))
                .finds("The loss of switch sw1 takes quorum: 1 vote is left together, and 2 are needed.");
    }

    @Test
    void aSiteWithMostVotes() {
        RuleVerdict.of(rule, Designs.cluster().site("A").site("B").hosts(3).place("host1", "A").place("host2", "A").place("host3", "B"))
                .finds(on("A").as(Severity.WARNING).stating("1", "2"));
    }

    @Test
    void aSiteWithAllNodesIsTheCluster() {
        RuleVerdict.of(rule, Designs.cluster().site("A").site("B").hosts(3).place("host1", "A").place("host2", "A").place("host3",
                "A")).findsNothing();
    }

    @Test
    void nothingIsSaidOfPlaces() {
        RuleVerdict.of(rule, Designs.cluster().hosts(3))
                .lacks("The design does not say in which sites and racks, at which feeds and switches the hosts are.");
    }

    @Test
    void twoRacksNeedAThirdPlace() {
        Designs designs = Designs.cluster().rack("A").rack("B").hosts(3).place("host1", "A").place("host2", "A").place("host3", "B");
        RuleVerdict.of(rule, designs).everyFixRemoves();
        assertThat(rule.check(Facts.of(designs.design().topology())).flatMap(problem -> problem.fixes().stream())).allMatch(Fix::choice)
                .extracting(Fix::label).containsExactly("Add a quorum device (lms) outside of A", "Put node1 into a rack of its own");
    }
}
