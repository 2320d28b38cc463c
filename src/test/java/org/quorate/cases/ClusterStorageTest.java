package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cli.CheckAnswer;
import org.quorate.cli.SimulateAnswer;

/// What cluster file systems and their lock managers do without quorum. Held against Clusters from Scratch, which has GFS2 and the DLM, and
/// the agents.
class ClusterStorageTest {

    private static final String LOSS = "host:node1,host:node2";

    @Test
    void theRuleAndThePredictionAgreeThatTheNodeIsFenced() {
        assertThat(CheckAnswer.to("gfs2.xml", "n3.conf").rules()).contains("QUO-23");
        SimulateAnswer answer = SimulateAnswer.to("gfs2.xml", "n3.conf", "--fail", LOSS);
        assertThat(answer.fenced())
                .containsExactly("node3 by node3 [f3] storage-hangs");
        assertThat(answer.resources("lost"))
                .contains("dlm:2 node3>- stop-fails", "lvm:2 node3>- stop-fails", "fs:2 node3>- stop-fails");
    }

    @Test
    void aStopTakesAsLongAsTheOperationDefaultsAllow(@TempDir Path folder) throws IOException {
        String cib = Files.readString(Path.of("src/test/resources/cases/gfs2.xml")).replaceAll("<op [^>]*name=\"stop\"[^>]*/>", "");
        Path silent = Files.writeString(folder.resolve("silent.xml"), cib.replace("</configuration>", """
                <op_defaults><meta_attributes id="d"><nvpair id="t" name="timeout" value="300s"/></meta_attributes></op_defaults>
                </configuration>"""));
        assertThat(SimulateAnswer.to(silent.toString(), "n3.conf", "--fail", LOSS).seconds("fencing", "begin"))
                .as("8.53 s to detect, 300 s to stop").containsExactly(308.53);
    }

    @Test
    void whatUsesItWaitsWhereNothingStops() {
        SimulateAnswer answer = SimulateAnswer.to("gfs2.xml", "n3.conf", "--assume", "no-quorum-policy=freeze", "--fail", LOSS);
        assertThat(answer.fenced()).isEmpty();
        assertThat(answer.states("warnings", "dlm", "lvm", "fs").warnings()).containsExactly("storage-waits");
    }

    @Test
    void whileThereIsQuorumItGoesOn() {
        assertThat(SimulateAnswer.to("gfs2.xml", "n3.conf", "--fail", "host:node1").warnings()).isEmpty();
    }

    /// A start that fails on one node: the members of the same group there stop, and nothing starts anew elsewhere.
    @Test
    void twoVolumesInOneGroupFallTogether(@TempDir Path folder) throws IOException {
        Path crm = Files.writeString(folder.resolve("crm.txt"), """
                node 1: a
                node 2: b
                primitive dlm ocf:pacemaker:controld op monitor interval=60
                primitive fs1 Filesystem params directory="/srv/1" fstype=ocfs2 device="/dev/disk/by-partlabel/1"
                primitive fs2 Filesystem params directory="/srv/2" fstype=ocfs2 device="/dev/disk/by-partlabel/2"
                primitive sbd stonith:external/sbd params pcmk_delay_max=30
                group g dlm fs1 fs2
                clone c g meta interleave=true
                property cib-bootstrap-options: have-watchdog=true stonith-enabled=true no-quorum-policy=freeze
                """);
        SimulateAnswer answer = SimulateAnswer.to(crm.toString(), "--do", "start-fails:fs2@a");
        assertThat(answer.resources("lost")).containsExactly("dlm:1 a>- group", "fs1:1 a>- group", "fs2:1 a>- failed-everywhere");
        assertThat(answer.resources("restarted")).isEmpty();
    }
}
