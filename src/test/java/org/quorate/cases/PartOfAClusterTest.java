package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.cli.Answer;

/// What `check` says of pcs commands, which need not be all that built the cluster.
class PartOfAClusterTest {

    private static final String NODES = "pcs cluster setup shop n1 n2 n3\n";
    private static final String DEVICE = "pcs stonith create disks fence_scsi devices=/dev/sdb pcmk_host_list=n1,n2,n3\n";

    @Test
    void whatHoldsIfTheyAreAllIsToldApart() {
        Answer answer = Answer.typing(NODES + DEVICE, "check", "-");

        assertThat(answer.out()).containsSubsequence("If it has nothing else (--assume rest=none), this is found too:", "FEN-35")
                .containsPattern("1 error, .* if the cluster has nothing else; 0 errors, .* whatever else it has\n$");
        assertThat(Answer.typing(NODES + DEVICE, "check", "-", "--format", "json").out()).containsSubsequence("\"ifNothingElse\"",
                "FEN-35");
        assertThat(Answer.typing(NODES + DEVICE, "check", "-", "--assume", "rest=none").out()).contains("FEN-35")
                .doesNotContain("nothing else");
    }

    @Test
    void whatIsCertainIsToldOnce() {
        assertThat(Answer.typing(NODES + DEVICE + "pcs property set no-quorum-policy=ignore", "check", "-").out())
                .containsOnlyOnce("QUO-22")
                .containsSubsequence("QUO-22", "If it has nothing else");
    }

    @Test
    void aClusterWhoseNodesAreNotNamedHasSome() {
        assertThat(Answer.typing(DEVICE, "check", "-", "--assume", "rest=none").out()).contains("FEN-35").doesNotContain("is no node");
        assertThat(Answer.typing(DEVICE, "simulate", "-").err()).contains("a prediction needs the nodes");
    }

    @Test
    void commandsOfCrmshAreAPartToo() {
        Answer answer = Answer.typing("""
                sudo crm configure primitive disks stonith:fence_scsi \\
                    params devices=/dev/sdb pcmk_host_list=n1,n2
                sudo crm configure property stonith-enabled=false
                crm -F configure property stonith-enabled=true no-quorum-policy=ignore
                """, "check", "-");

        assertThat(answer.out()).containsSubsequence("QUO-22", "If it has nothing else", "FEN-35").doesNotContain("FEN-01", "is no node");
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

        assertThat(Answer.typing(inventory, "check", "-").out()).doesNotContain("is no node", "never monitored", "other");
        assertThat(Answer.typing(inventory.replace("hosts: {n1: , n2: }", ""), "check", "-").out()).doesNotContain("is no node");
        assertThat(Answer.typing(inventory, "simulate", "-", "--do", "crash:r").out())
                .contains("n1, n2: quorate", "The monitor of r has failed. [half a monitor interval of 10s;");
    }

    @Test
    void nothingIsSaidOfDevicesThatAreNotKnown() {
        String off = NODES + "pcs property set stonith-enabled=false";

        assertThat(Answer.typing(off, "check", "-").out()).contains("FEN-01").doesNotContain("No node has a fence device");
        assertThat(Answer.typing(off, "simulate", "-").out()).doesNotContain("taken as working");
    }

    @Test
    void aTimeoutThatIsWrittenIsJudgedThoughPcsAddsOthers() {
        String out = Answer.typing(NODES + "pcs resource create db ocf:heartbeat:mysql op stop timeout=5s", "check", "-").out();

        assertThat(out).contains("db has 5s to stop (advised: 120s).").doesNotContain("to start");
    }

    @Test
    @Tag("slow")
    void commandsThatBuildAFaultDoNotPass() {
        assertThat(Answer.typing(NODES + DEVICE, "check", "-").code()).isOne();
        assertThat(Answer.typing("crm configure primitive disks stonith:fence_scsi params devices=/dev/sdb", "check", "-").code()).isOne();
        assertThat(Answer.typing(NODES + DEVICE.strip() + " meta provides=unfencing", "check", "-").code()).isZero();
        for (String format : List.of("github", "sarif")) {
            Answer answer = Answer.typing(NODES + DEVICE, "check", "-", "--format", format);
            assertThat(answer.out()).containsSubsequence("FEN-35", "(If the cluster has nothing else.)");
            assertThat(answer.code()).isOne();
        }
    }

    @Test
    void aPrintedPartDoesNotFailByWhatItDoesNotShow() {
        Answer answer = Answer.typing("""
                <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
                <resources><primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/></resources>
                """, "check", "-");

        assertThat(answer.out()).containsSubsequence("If it has nothing else", "error");
        assertThat(answer.code()).isZero();
    }

    @Test
    void sbdWithoutDisksIsEnabledAsPcsDoesIt() {
        String enable = "pcs stonith sbd enable watchdog=/dev/watchdog1 SBD_WATCHDOG_TIMEOUT=20\npcs cluster stop --all\n";
        String timeout = "pcs property set stonith-watchdog-timeout=10\n";
        String service = "pcs resource create web ocf:pacemaker:Dummy\n";

        assertThat(Answer.typing(NODES + enable + timeout + service, "check", "-").out())
                .contains("stonith-watchdog-timeout is 10s, not longer than the watchdog's 20s.");
        assertThat(Answer.typing(NODES + timeout + enable + service, "check", "-").out()).contains("FEN-02");
        assertThat(Answer.typing("pcs cluster setup shop n1 n2\n" + enable, "import", "-", "-o", "-").out())
                .contains("auto_tie_breaker", "/dev/watchdog1").doesNotContain("two_node");
    }

    @Test
    void pathsOfSbdForSingleNodes() {
        String enable = "pcs cluster setup shop n1 n2\npcs stonith sbd enable ";
        Answer alike = Answer.typing(enable + "device=/dev/sdb@n1 device=/dev/sdb@n2", "import", "-", "-o", "-");
        Answer unlike = Answer.typing(enable + "watchdog=/dev/watchdog2@n2 watchdog=/dev/watchdog1", "import", "-", "-o", "-");

        assertThat(alike.out()).containsOnlyOnce("/dev/sdb").doesNotContain("@");
        assertThat(alike.err()).doesNotContain("different paths", "not understood");
        assertThat(unlike.out()).contains("/dev/watchdog1").doesNotContain("/dev/watchdog2");
        assertThat(unlike.err()).contains("different paths");
        assertThat(Answer.typing(enable + "watchdog=/dev/watchdog1@n1", "import", "-", "-o", "-").err()).contains("different paths");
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
        assertThat(Answer.typing(commands, "check", "-").out()).contains("FEN-40");
    }
}
