package org.quorate.simulate.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.ClusterNode;
import org.quorate.analysis.Facts;
import org.quorate.simulate.quorum.Partitioning.Partition;

class VoteStateTest {

    @Test
    void aMajorityGoesOnAndTheRestStops() {
        VoteState state = running(Designs.cluster().nodes(5)).next(event("1 2 3", "4 5"));

        assertThat(signs(state)).isEqualTo("+++ --");
        assertThat(reasons(state)).containsExactly("3 votes, 3 required", "2 votes, 3 required");
    }

    @Test
    void withTwoNodeEachSideGoesOnButStartsOnlyWithBoth() {
        VoteState alone = running(Designs.cluster().nodes(2)).next(event("1"));
        VoteState restarted = alone.next(event()).next(event("1"));

        assertThat(signs(alone)).isEqualTo("+");
        assertThat(reasons(alone)).containsExactly("two_node: one vote is enough");
        assertThat(signs(restarted)).isEqualTo("-");
        assertThat(reasons(restarted)).containsExactly("wait_for_all: 1 vote, all 2 required at the same time");
        assertThat(signs(restarted.next(event("1 2")))).isEqualTo("++");
    }

    @Test
    void lostQuorumMakesItWaitForAllAgain() {
        VoteState lost = running(Designs.cluster().nodes(4).quorum("wait_for_all", "1")).next(event("1 2"));

        assertThat(signs(lost)).isEqualTo("--");
        assertThat(reasons(lost)).containsExactly("2 votes, 3 required; wait_for_all requires all 4 to regain quorum");
        assertThat(signs(lost.next(event("1 2 3")))).isEqualTo("---");
        assertThat(signs(lost.next(event("1 2 3")).next(event("1 2 3 4")))).isEqualTo("++++");
    }

    @Test
    void theLastManNeedsATieBreaker() {
        Designs designs = Designs.cluster().nodes(3).quorum("last_man_standing", "1").quorum("wait_for_all", "1");

        assertThat(reasons(running(designs).next(event("1 2")).next(event("1"))))
                .containsExactly("last_man_standing stops at two nodes without auto_tie_breaker: 1 vote, 2 required");
        assertThat(signs(running(designs.quorum("auto_tie_breaker", "1")).next(event("1 2")).next(event("1")))).isEqualTo("+");
    }

    @Test
    void theTieBreakerIsLearntWhileThereIsQuorum() {
        VoteState halved = running(Designs.cluster().nodes(4).quorum("auto_tie_breaker", "1")).next(event("1 2", "3 4"));
        VoteState joinedByAFreshNode = halved.next(event("1")).next(event("1 2"));

        assertThat(signs(halved)).isEqualTo("++ --");
        assertThat(reasons(halved)).containsExactly("auto_tie_breaker: half of the votes, including the lowest node ID",
                "auto_tie_breaker: half of the votes, without the lowest node ID");
        assertThat(signs(joinedByAFreshNode)).isEqualTo("+-");
        assertThat(joinedByAFreshNode.partitions().getFirst()).satisfies(partition -> {
            assertThat(partition.quorate()).isFalse();
            assertThat(partition.isDivided()).isTrue();
            assertThat(partition.reason().text()).isEqualTo("quorate only according to node1");
        });
    }

    @Test
    void aListOfTieBreakersCanMakeBothHalvesQuorate() {
        VoteState state = running(Designs.cluster().nodes(4).quorum("auto_tie_breaker", "1").quorum("auto_tie_breaker_node", "2 4"))
                .next(event("1 4", "2 3")).next(event("1", "2 3", "4")).next(event("1 4", "2 3"));

        assertThat(signs(state)).isEqualTo("++ ++");
    }

    @Test
    void theLastManStandsWhenTheOthersLeaveOneAfterAnother() {
        Designs design = Designs.cluster().nodes(5).quorum("last_man_standing", "1").quorum("wait_for_all", "1");

        VoteState slowly = running(design).next(event("1 2 3 4")).next(event("1 2 3")).next(event("1 2"));
        VoteState hurried = running(design).next(VoteCase.atOnce(event("1 2 3 4")))
                .next(VoteCase.atOnce(event("1 2 3"))).next(event("1 2"));

        assertThat(signs(slowly)).isEqualTo("++");
        assertThat(reasons(slowly)).containsExactly("last_man_standing: expected votes reduced to 2, 2 present");
        assertThat(signs(slowly.next(event("1")))).isEqualTo("-");
        assertThat(signs(hurried)).isEqualTo("--");
    }

    @Test
    void aRestartedNodeBelievesTooFewExpectedVotes() {
        VoteState state = running(Designs.cluster().nodes(4).quorum("expected_votes", "2")).next(event("1")).next(event("1 2"));

        assertThat(signs(state)).isEqualTo("-+");
    }

    @Test
    void aCleanLeaveLowersTheQuorumOnlyOfNodesThatJoinedLater() {
        Designs design = Designs.cluster().nodes(5).quorum("allow_downscale", "1");

        VoteState left = running(design).next(event("1 2 3").afterLeaving(List.of("node4", "node5")));

        assertThat(left.partitions().getFirst().members()).allSatisfy(node -> {
            assertThat(node.quorum()).isEqualTo(3);
            assertThat(node.expected()).isEqualTo(3);
        });
    }

    @Test
    void ffsplitGivesItsVoteToOneHalf() {
        VoteState state = running(Designs.cluster().nodes(4).qdevice("ffsplit")).next(event("1 2 !", "3 4 !"));

        assertThat(signs(state)).isEqualTo("++ --");
        assertThat(reasons(state)).containsExactly("3 of 5 votes including 1 from the quorum device, 3 required", "2 votes, 3 required");
        assertThat(signs(state.next(event("3 4 !")))).as("the vote moves when the winner dies").isEqualTo("++");
    }

    @Test
    void ffsplitPrefersTheHalfThatReachesIt() {
        assertThat(signs(running(Designs.cluster().nodes(4).qdevice("ffsplit")).next(event("1 2", "3 4 !")))).isEqualTo("-- ++");
    }

    @Test
    void ffsplitKeepsToTheHalfThatHadTheVote() {
        VoteState state = running(Designs.cluster().nodes(4).qdevice("ffsplit")).next(event("1 2", "3 4 !")).next(event("1 2 !", "3 4 !"));

        assertThat(signs(state)).isEqualTo("-- ++");
    }

    @Test
    void lmsLetsASingleNodeGoOn() {
        VoteState state = running(Designs.cluster().nodes(4).qdevice("lms"));

        assertThat(signs(state.next(event("4 !")))).isEqualTo("+");
        assertThat(signs(state.next(event("1 !", "2 3 4")))).as("only those count that reach it").isEqualTo("+ ---");
        assertThat(signs(state.next(event("1 2 3")))).isEqualTo("---");
    }

    @Test
    void lmsWithANodeIdForTieBreakerDividesTheMembers() {
        VoteState state = running(Designs.cluster().nodes(4).qdevice("lms").qdeviceNet("tie_breaker", "1")).next(event("1 2 !", "3 4 !"));

        assertThat(signs(state)).isEqualTo("+- --");
    }

    @Test
    void lmsKeepsItsVoteWithoutQnetdWhenAllHadToBeWaitedFor() {
        VoteState state = running(Designs.cluster().nodes(4).qdevice("lms").quorum("wait_for_all", "1")).next(event("1 2 !"));
        VoteState withoutQnetd = state.next(event("1 2"));

        assertThat(signs(state)).isEqualTo("++");
        assertThat(signs(withoutQnetd)).isEqualTo("++");
        assertThat(signs(withoutQnetd.next(event("1")))).isEqualTo("-");
    }

    @Test
    void whatCorosyncRefusesIsNeverQuorate() {
        VoteState state = running(Designs.cluster().nodes(4).qdevice("lms").quorum("last_man_standing", "1"));

        assertThat(signs(state)).isEqualTo("----");
        assertThat(reasons(state)).containsExactly("Corosync does not start: last_man_standing cannot be used with a quorum device");
        assertThat(reasons(running(Designs.cluster().nodes(2).totem("crypto_cipher", "aes256"))))
                .containsExactly("Corosync does not start: crypto_cipher is aes256, but no crypto_hash is set");
    }

    @Test
    void noNodeIsQuorateWithoutAProviderOrNodeIds() {
        VoteState none = running(Designs.cluster().nodes(3).quorum("provider", ""));
        VoteState misspelt = running(Designs.cluster().nodes(3).quorum("provider", "votequorum"));
        VoteState nameless = running(Designs.cluster().nodes(1).corosync(each -> each.withImported(true))
                .change(ClusterNode.class, "node1", each -> each.withNodeId(Optional.empty())));

        assertThat(signs(none)).isEqualTo("---");
        assertThat(reasons(none)).containsExactly("Pacemaker does not start: corosync.conf sets no quorum provider");
        assertThat(reasons(misspelt)).containsExactly("Corosync does not start: quorum provider votequorum does not exist");
        assertThat(reasons(nameless)).containsExactly("Corosync does not start: knet requires a nodeid for each node");
    }

    @Test
    void noNodeIsQuorateWhereSbdIsMissed() {
        VoteState state = running(Designs.cluster().nodes(3).property("have-watchdog", "false").property("stonith-watchdog-timeout", "10s"));

        assertThat(reasons(state)).containsExactly("Pacemaker does not start: stonith-watchdog-timeout is set, but SBD is not running");
    }

    @Test
    void aStateIsNotChangedByWhatFollows() {
        VoteState state = running(Designs.cluster().nodes(3));

        state.next(event("1"));

        assertThat(signs(state)).isEqualTo("+++");
    }

    @Test
    void moreVotesThanCorosyncHasRoomForDoNoHarm() {
        Designs design = Designs.cluster().nodes(1).votes("node1", 511).quorum("allow_downscale", "1");

        assertThat(running(design).next(event().afterLeaving(List.of("node1"))).isQuorate()).isFalse();
        assertThat(running(Designs.cluster().nodes(2).votes("node1", Integer.MAX_VALUE).votes("node2", Integer.MAX_VALUE)).partitions()).hasSize(1);
    }

    @Test
    void aNodeIsInOnePartition() {
        VoteState state = running(Designs.cluster().nodes(3));

        assertThatThrownBy(() -> state.next(event("1 2", "2 3"))).isInstanceOf(IllegalArgumentException.class).hasMessageContaining("node2");
        assertThatThrownBy(() -> state.next(event("9"))).isInstanceOf(IllegalArgumentException.class).hasMessageContaining("node9");
    }

    private static VoteState running(Designs design) {
        return VoteState.running(VoteRules.of(Facts.of(design.design().topology())));
    }

    /// Each partition is the numbers of its nodes; `!`: it reaches qnetd.
    private static Partitioning event(String... partitions) {
        return Partitioning.of(Arrays.stream(partitions).map(text -> Partition.of(Stream.of(text.split(" "))
                .filter(word -> !word.equals("!")).map(number -> "node" + number).toList(), text.contains("!"))).toList());
    }

    private static String signs(VoteState state) {
        return String.join(" ", state.partitions().stream().map(partition -> String.join("",
                partition.members().stream().map(node -> node.quorate() ? "+" : "-").toList())).toList());
    }

    private static List<String> reasons(VoteState state) {
        return state.partitions().stream().map(partition -> partition.reason().text()).toList();
    }
}
