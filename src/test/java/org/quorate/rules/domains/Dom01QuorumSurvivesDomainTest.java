package org.quorate.rules.domains;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.advice.Advise;
import org.quorate.analysis.paths.CabledDesigns;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.Network;
import org.quorate.rules.MissingData;
import org.quorate.rules.RuleVerdict;

class Dom01QuorumSurvivesDomainTest {

    private final Dom01QuorumSurvivesDomain rule = new Dom01QuorumSurvivesDomain();

    @Test
    void threeOfFiveInARack() {
        RuleVerdict.of(rule, Designs.cluster().rack("A").rack("B").hosts(5).place("host1", "A").place("host2", "A").place("host3", "A")
                        .place("host4", "B").place("host5", "B"))
                .finds(on("A").stating("2", "3"));
    }

    @Test
    void noVoteIsLeftIfAllNodesAreDown() {
        RuleVerdict.of(rule, Designs.cluster().rack("A").hosts(2).place("host1", "A").place("host2", "A").quorum("two_node", "1"))
                .finds(on("A"));
    }

    @Test
    void spread() {
        RuleVerdict.of(rule, Designs.cluster().rack("A").rack("B").rack("C").hosts(5).place("host1", "A").place("host2", "A").place("host3", "B")
                .place("host4", "B").place("host5", "C")).findsNothing();
    }

    @Test
    void theSwitchOfAllLinks() {
        RuleVerdict.of(rule, Designs.cluster().hosts(3).network("ring", Network.Purpose.CLUSTER).switches("sw1", "ring").link(0, "ring"))
                .finds(on("sw1").ofCase("network").stating("1", "2"));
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
                .lacks(MissingData.FAILURE_DOMAINS);
    }

    @Test
    void twoRacksNeedAThirdPlace() {
        Designs designs = Designs.cluster().rack("A").rack("B").hosts(3).place("host1", "A").place("host2", "A").place("host3", "B");
        Design advised = Advise.finding(designs.fenceEach().design(), "DOM-01").edit().orElseThrow().apply(designs.fenceEach().design());
        RuleVerdict.of(rule, advised).findsNothing();
    }

    @Test
    void aQuorumDeviceBehindTheFailedRoomIsNamed() {
        assertThat(RuleVerdict.of("DOM-01", CabledDesigns.design("qnetd-behind-room")).first().because()).anyMatch(each -> each.contains("qnetd"));
    }
}
