package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.Listings;
import org.quorate.cli.Answer;
import org.quorate.cli.CheckAnswer;
import org.quorate.cli.SimulateAnswer;
import org.quorate.rules.RuleVerdict;

/// What `check` says of pcs commands, which need not be all that built the cluster.
class PartOfAClusterTest {

    private static final String NODES = "pcs cluster setup shop n1 n2 n3\n";
    private static final String DEVICE = "pcs stonith create disks fence_scsi devices=/dev/sdb pcmk_host_list=n1,n2,n3\n";

    @Test
    void whatHoldsIfTheyAreAllIsToldApart() {
        CheckAnswer part = CheckAnswer.typing(NODES + DEVICE);
        CheckAnswer whole = CheckAnswer.typing(NODES + DEVICE, "--assume", "rest=none");

        assertThat(part.rules("ifNothingElse")).contains("FEN-35");
        assertThat(part.errors()).isEmpty();
        assertThat(whole.errors()).containsExactly("FEN-35 disks");
        assertThat(whole.rules("ifNothingElse")).isEmpty();
    }

    @Test
    void whatIsCertainIsToldOnce() {
        CheckAnswer answer = CheckAnswer.typing(NODES + DEVICE + "pcs property set no-quorum-policy=ignore");

        assertThat(answer.rules("findings")).containsOnlyOnce("QUO-22");
        assertThat(answer.rules("ifNothingElse")).isNotEmpty().doesNotContain("QUO-22");
    }

    @Test
    void aClusterWhoseNodesAreNotNamedHasSome() {
        assertThat(CheckAnswer.typing(DEVICE, "--assume", "rest=none").rules()).contains("FEN-35").doesNotContain("FEN-09");
        assertThat(Answer.typing(DEVICE, "simulate", "-")).extracting(Answer::code, Answer::out).containsExactly(2, "");
    }

    @Test
    void commandsOfCrmshAreAPartToo() {
        CheckAnswer answer = CheckAnswer.typing("""
                sudo crm configure primitive disks stonith:fence_scsi \\
                    params devices=/dev/sdb pcmk_host_list=n1,n2
                sudo crm configure property stonith-enabled=false
                crm -F configure property stonith-enabled=true no-quorum-policy=ignore
                """);

        assertThat(answer.rules("findings")).contains("QUO-22");
        assertThat(answer.rules("ifNothingElse")).contains("FEN-35");
        assertThat(answer.rules()).doesNotContain("FEN-01", "FEN-09");
    }

    @Test
    void anInventoryHasItsHostsAndNotAllOperations() {
        String inventory = """
                all:
                  hosts: {other: }
                  children:
                    cluster:
                      hosts: {n1: , n2: }
                      vars:
                        ha_cluster_resource_primitives:
                          - {id: r, agent: "ocf:pacemaker:Dummy"}
                          - {id: f, agent: "stonith:fence_xvm", instance_attrs: [{attrs: [{name: pcmk_host_list, value: "n1,n2"}]}]}
                """;

        SimulateAnswer crash = SimulateAnswer.typing(inventory, "--do", "crash:r");

        assertThat(CheckAnswer.typing(inventory).rules()).doesNotContain("FEN-09", "RES-24");
        assertThat(CheckAnswer.typing(inventory.replace("hosts: {n1: , n2: }", "")).rules()).doesNotContain("FEN-09");
        assertThat(crash.partitions()).containsExactly("[n1, n2] 2/1 quorate");
        assertThat(crash.seconds("detection", "typical")).as("half a monitor interval of 10s").containsExactly(5.0);
    }

    @Test
    void nothingIsSaidOfDevicesThatAreNotKnown() {
        String off = NODES + "pcs property set stonith-enabled=false";

        RuleVerdict.of("FEN-01", Listings.text(off)).hasReasons(1).cites("stonith-enabled");
        assertThat(SimulateAnswer.typing(off).assumed()).as("only the rest of the cluster").hasSize(1);
    }

    @Test
    void aTimeoutThatIsWrittenIsJudgedThoughPcsAddsOthers() {
        RuleVerdict.of("RES-23", Listings.text(NODES + "pcs resource create db ocf:heartbeat:mysql op stop timeout=5s"))
                .finds(on("resource.db").at("op").stating("stop", "5s", "120s").omitting("start"));
    }

    @Test
    void commandsThatBuildAFaultDoNotPass() {
        assertThat(CheckAnswer.typing(NODES + DEVICE).code()).isOne();
        assertThat(CheckAnswer.typing("crm configure primitive disks stonith:fence_scsi params devices=/dev/sdb").code()).isOne();
        assertThat(CheckAnswer.typing(NODES + DEVICE.strip() + " meta provides=unfencing").code()).isZero();
        for (String format : List.of("github", "sarif")) {
            Answer answer = Answer.typing(NODES + DEVICE, "check", "-", "--format", format);
            assertThat(answer.out()).contains("FEN-35");
            assertThat(answer.code()).isOne();
        }
    }

    @Test
    void aPrintedPartDoesNotFailByWhatItDoesNotShow() {
        CheckAnswer answer = CheckAnswer.typing("""
                <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
                <resources><primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/></resources>
                """);

        assertThat(answer.json().path("ifNothingElse").findValuesAsString("severity")).contains("error");
        assertThat(answer.code()).isZero();
    }

    @Test
    void sbdWithoutDisksIsEnabledAsPcsDoesIt() {
        String enable = "pcs stonith sbd enable watchdog=/dev/watchdog1 SBD_WATCHDOG_TIMEOUT=20\npcs cluster stop --all\n";
        String timeout = "pcs property set stonith-watchdog-timeout=10\n";
        String service = "pcs resource create web ocf:pacemaker:Dummy\n";

        assertThat(CheckAnswer.typing(NODES + enable + timeout + service).only("FEN-41").states("10s", "20s").severity())
                .isEqualTo("error");
        assertThat(CheckAnswer.typing(NODES + timeout + enable + service).rules()).contains("FEN-02");
        assertThat(Answer.typing("pcs cluster setup shop n1 n2\n" + enable, "import", "-", "-o", "-").out())
                .contains("auto_tie_breaker", "/dev/watchdog1").doesNotContain("two_node");
    }

    @Test
    void pathsOfSbdForSingleNodes() {
        String enable = "pcs cluster setup shop n1 n2\npcs stonith sbd enable ";
        Answer alike = Answer.typing(enable + "device=/dev/sdb@n1 device=/dev/sdb@n2", "import", "-", "-o", "-");
        Answer unlike = Answer.typing(enable + "watchdog=/dev/watchdog2@n2 watchdog=/dev/watchdog1", "import", "-", "-o", "-");

        assertThat(alike.out()).containsOnlyOnce("/dev/sdb").doesNotContain("@");
        assertThat(notices(alike)).isEmpty();
        assertThat(unlike.out()).contains("/dev/watchdog1").doesNotContain("/dev/watchdog2");
        assertThat(notices(unlike)).hasSize(1);
        assertThat(notices(Answer.typing(enable + "watchdog=/dev/watchdog1@n1", "import", "-", "-o", "-"))).hasSize(1);
    }

    /// Returns the notices about the second command.
    private static List<String> notices(Answer answer) {
        return answer.err().lines().filter(line -> line.contains(":2:")).toList();
    }

    @Test
    void theDisksOfSbdHaveTheirHeader() {
        String commands = """
                pcs cluster setup shop n1 n2
                pcs stonith sbd device setup device=/dev/sdb watchdog-timeout=60 msgwait-timeout=120
                pcs stonith sbd enable device=/dev/sdb
                pcs stonith create disks fence_sbd devices=/dev/sdb
                """;

        assertThat(Answer.typing(commands, "import", "-", "-o", "-").out()).contains("msgwait: 120", "two_node")
                .doesNotContain("auto_tie_breaker");
        assertThat(CheckAnswer.typing(commands).rules()).contains("FEN-40");
    }

    @Test
    @Tag("wording")
    void theVerdictCountsWhatTheCommandsWouldBuild() {
        assertThat(Answer.typing(NODES + DEVICE, "check", "-").out())
                .containsSubsequence("(--assume rest=none), these findings apply:", "FEN-35")
                .startsWith("Check failed: 1 error, 0 warnings, 2 info\n");
        for (String format : List.of("github", "sarif")) {
            assertThat(Answer.typing(NODES + DEVICE, "check", "-", "--format", format).out())
                    .containsPattern("(?s)FEN-35.*\\(Applies if the cluster has nothing else\\.\\)");
        }
    }
}
