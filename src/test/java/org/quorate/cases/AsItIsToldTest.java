package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Listings;
import org.quorate.Stated;
import org.quorate.cli.Answer;
import org.quorate.cli.CheckAnswer;
import org.quorate.cli.SimulateAnswer;
import org.quorate.model.Design;
import org.quorate.rules.RuleVerdict;

/// Clusters as people paste them into a question.
class AsItIsToldTest {

    private static final String THREE = "pcs cluster setup c a b c\n";

    private static SimulateAnswer simulate(String cluster, String events) {
        return SimulateAnswer.typing(cluster, events.isEmpty() ? new String[0] : events.split(" "));
    }

    @Test
    void aDiskOfSbdFailsByItsPath() {
        String cluster = THREE + "pcs stonith create s fence_sbd devices=/dev/x,/dev/y,/dev/z\n";

        assertThat(simulate(cluster, "--fail /dev/x --then a").fenced()).containsExactly("a by b [s] gone");
        assertThat(simulate(cluster, "--fail /dev/x,/dev/y --then a").unfenced()).containsExactly("a [disks-lost]");
    }

    @Test
    @Tag("wording")
    void aNodeInAnotherPartitionIsNotGone() {
        String cluster = THREE + "pcs property set stonith-enabled=false\npcs resource create r ocf:pacemaker:Dummy\n";

        assertThat(simulate(cluster, "--do split:a/b+c").json().findValuesAsString("why")).contains("a is unreachable");
        assertThat(simulate(cluster, "--fail a").json().findValuesAsString("why")).contains("a is down");
    }

    @Test
    void aCycleOfAMachineThatIsOffIsAnAssumption() {
        assertThat(simulate(THREE + "pcs stonith create f fence_ipmilan ip=192.0.2.1 method=cycle pcmk_host_list=a\n", "--fail a")
                .assumed().keySet()).anyMatch(gap -> Stated.in(gap, List.of("f", "method=cycle", "a")).size() == 3);
    }

    @Test
    void anAgentRefusesWithoutNotificationsWhereNoDefaultsAreKnown() {
        SimulateAnswer answer = simulate(THREE + "pcs resource create db ocf:heartbeat:pgsqlms promotable\n", "");

        assertThat(answer.resources("idle")).containsExactly("db:0 ->- no-notifications");
        assertThat(answer.promoted()).isEmpty();
    }

    @Test
    void theScoreOfDrbdOutweighsADislike() {
        String cluster = THREE + """
                pcs resource create d %s promotable notify=true
                pcs constraint location d-clone rule role=Promoted score=-100 defined '#uname'
                """;

        assertThat(simulate(cluster.formatted("ocf:linbit:drbd drbd_resource=r0"), "").promoted()).hasSize(1);
        assertThat(simulate(cluster.formatted("ocf:pacemaker:Stateful"), "").promoted()).isEmpty();
    }

    @Test
    void aFindingHasTheLineOfItsCommand() {
        assertThat(CheckAnswer.typing(THREE + "pcs resource create db ocf:heartbeat:pgsql pgport=x\n").only("RES-46").line()).isEqualTo(2);
    }

    @Test
    void aWaiverThatHasEndedIsNotWritten() {
        assertThat(Answer.typing(THREE, "fix", "-", "NET-05", "--accept", "bonded", "--until", "2020-01-01"))
                .extracting(Answer::code, Answer::out).containsExactly(2, "");
        assertThat(Answer.typing(THREE, "fix", "-", "NET-05", "--accept", "bonded", "--until", "2990-01-01").out()).contains("2990-01-01");
    }

    @Test
    void withoutQuorumWhatRunsIsStoppedAndFencingThatIsOffIsNoReason() {
        String cluster = THREE + "pcs property set stonith-enabled=false\npcs resource create r ocf:pacemaker:Dummy\n";

        assertThat(simulate(cluster, "--fail b,c").resources("lost")).containsExactly("r a>- no-quorum");
        assertThat(simulate(cluster, "--fail a,b").resources("blocked")).containsExactly("r a>- no-quorum");
    }

    @Test
    void theSetupOfOldPcsIsOfCorosync2() {
        assertThat(Answer.typing("pcs cluster setup --name c a b c\n", "import", "-", "-o", "-").out()).contains("udpu")
                .doesNotContain("aes256");
        assertThat(Answer.typing("pcs cluster setup --name c a,a2 b,b2\n", "import", "-", "-o", "-").out()).contains("[a, a2]", "rrp_mode");
    }

    @Test
    void aPoolIsNotMadeAPlainClone() {
        RuleVerdict.of("RES-08", Listings.text(THREE + "pcs resource create z ocf:heartbeat:ZFS pool=tank promotable\n"))
                .finds(on("resource.z-clone", "resource.z").ofCase("single-node").at("promotable")).offersNothing();
    }

    @Test
    void aBanOfThePromotionEndsFailoverAndHasItsLine() {
        String cluster = """
                pcs cluster setup c a b
                pcs property set stonith-enabled=false
                pcs resource create d ocf:percona:mysql promotable
                pcs resource ban d-clone a --promoted
                """;
        CheckAnswer answer = CheckAnswer.typing(cluster);

        assertThat(answer.errors()).contains("OPS-03 cli-ban-d-clone-on-a", "FEN-01");
        assertThat(answer.only("OPS-03").states("d-clone", "b").line()).isEqualTo(4);
        assertThat(answer.only("FEN-01").line()).isEqualTo(2);
        assertThat(Answer.typing(cluster, "check", "-", "--verbose").out().lines()).as("the agent is not known")
                .anyMatch(line -> line.contains("ocf:percona:mysql"));
    }

    @Test
    void aDatabaseIsNotMadeUnique() {
        String cluster = THREE + "pcs resource create db ocf:heartbeat:pgsqlms master notify=true clone-node-max=2\n";

        assertThat(CheckAnswer.typing(cluster).rules()).contains("RES-07").doesNotContain("RES-30");
        assertThat(Answer.typing(cluster, "fix", "-", "RES-07", "--assume", "rest=none").out()).contains("pgsqlms")
                .doesNotContain("clone-node-max", "globally-unique");
    }

    @Test
    @Tag("wording")
    void aRefusalSaysWhatPcsWouldSay() {
        assertThat(Answer.typing(THREE + """
                pcs resource create a ocf:heartbeat:Dummy
                pcs resource update b meta priority=1
                pcs resource create a ocf:heartbeat:Dummy
                pcs resource create z ocf:heartbeat:ZFS params pool=tank
                """, "check", "-").err()).contains("no earlier command creates b", "has created a", "params is a crmsh keyword");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Cluster Name: c\nPacemaker Nodes:\n a b\n", ""})
    void whatAnExcerptOfPcsConfigLacksIsNotKnown(String head) {
        CheckAnswer answer = CheckAnswer.typing(head + "Resources:\n Resource: r (class=ocf provider=heartbeat type=Dummy)\n");

        assertThat(answer.code()).isZero();
        assertThat(answer.rules("unjudged")).contains("FEN-02");
    }

    @Test
    @Tag("wording")
    void filesOfTwoNodesThatAreCheckedApartAreSaidToBe(@TempDir Path folder) throws IOException {
        Path conf = Path.of("samples/review-me/corosync.conf");
        Path other = Files.copy(conf, folder.resolve("other.conf"));

        assertThat(Answer.to("check", conf.toString(), other.toString()).err()).contains("the two are checked separately");
    }

    @Test
    @Tag("wording")
    void aConstraintBeforeItsResourceIsOneThatPcsRefuses() {
        assertThat(Answer.typing("""
                pcs resource create db ocf:heartbeat:Dummy
                pcs constraint colocation add ip with db
                pcs resource create ip ocf:heartbeat:Dummy
                """, "check", "-").err()).contains(":2: Cannot apply 'pcs constraint colocation add': no earlier command creates ip");
    }

    @Test
    void aResourceThatIsShownTwiceIsOne() {
        assertThat(CheckAnswer.typing("""
                 Resource: db (class=ocf provider=heartbeat type=pgsqlms)
                 Master: db-ha
                  Meta Attrs: notify=true
                  Resource: db (class=ocf provider=heartbeat type=pgsqlms)
                """).rules()).contains("RES-24").doesNotContain("NOD-12", "RES-30");
    }

    @Test
    void aStatusHasItsNodesWithAndWithoutIds() {
        String design = Answer.typing("""
                Current DC: b (2) - partition with quorum
                Node a (1): UNCLEAN (offline)
                Online: [ b c ]

                Full list of resources:

                 ip (ocf::heartbeat:IPaddr2): Started a

                Daemon Status:
                """, "import", "-", "-o", "-").out();
        assertThat(SimulateAnswer.typing(design).partitions()).containsExactly("[a, b, c] 3/2 quorate");
    }

    @Test
    void aLockManagerWithoutFencingIsNotToldToLoosenConstraints() {
        Design design =
                Listings.text("node a\nnode b\nprimitive dlm ocf:pacemaker:controld\nclone c dlm\nproperty stonith-enabled=false\n");

        assertThat(RuleVerdict.of("RES-22", design).first().caseId()).contains("needs-fencing");
    }
}
