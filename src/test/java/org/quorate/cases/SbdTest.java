package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cli.Answer;

/// Fencing by sbd, wherever it shows. Held against Pacemaker's and sbd's sources, since it needs a watchdog to run.
class SbdTest {

    @Test
    void disksThatNobodyNamesCountAsWorking() {
        Answer answer = Answer.to("simulate", "sbd-external.xml", "n2.conf", "--fail", "host:node1");

        assertThat(answer.lines("fenced")).containsExactly("node1 by node2 (sbd): it is gone without a good-bye");
        assertThat(answer.lines("assumed")).contains("SBD_DEVICE is not known: taken as working",
                "msgwait is not known: taken as 10s");
    }

    @Test
    void fencingByDiskTakesAsLongAsMsgwaitOrFails() {
        Answer unknown = Answer.to("simulate", "sbd-disk.xml", "n2.conf", "--fail", "host:node1");
        Answer slow = Answer.to("simulate", "sbd-disk.xml", "n2.conf", "--assume", "msgwait=60", "--fail", "host:node1");
        Answer later = Answer.to("simulate", "sbd-external.xml", "n2.conf", "--assume", "msgwait=60", "--fail", "host:node1");

        assertThat(unknown.lines("fenced")).hasSize(1);
        assertThat(unknown.lines("assumed")).contains("msgwait is not known: taken as 10s");
        assertThat(slow.lines("unfenced"))
                .containsExactly("node1 cannot be fenced: disk takes 60s (msgwait), and is given up after 20s (power_timeout)");
        assertThat(later.out()).contains("typically 60s for SBD, which waits for msgwait; 1.2 × stonith-timeout at worst");
    }

    @Test
    void rulesThatLackSbdsSettingsSaySo() {
        assertThat(Answer.to("check", "sbd-disk.xml", "n2.conf").lines("not judged"))
                .contains("What stands in the header of the SBD disks is not known (msgwait). Use --assume msgwait=... (FEN-40)")
                .anyMatch(line -> line.contains("FEN-45"));
        assertThat(Answer.to("check", "sbd-external.xml", "n2.conf").lines("not judged"))
                .contains("Which disks sbd has is not known (SBD_DEVICE). Use --assume SBD_DEVICE=... (FEN-38, FEN-39)");
        assertThat(Answer.to("check", "watchdog2.xml", "qdev-noalg2.conf").lines("not judged")).contains(
                "Which disks sbd has is not known (SBD_DEVICE). Use --assume SBD_DEVICE=... (FEN-38, FEN-39, FEN-40)",
                "How long sbd's watchdog waits is not known (SBD_WATCHDOG_TIMEOUT). Use --assume SBD_WATCHDOG_TIMEOUT=... (FEN-41, FEN-44)")
                .anyMatch(line -> line.contains("FEN-45"));
    }

    @Test
    void withoutATrustedQuorumTheStackDoesNotStart() {
        Answer answer = Answer.to("check", "watchdog2.xml", "qdev-noalg2.conf", "--assume", "SBD_WATCHDOG_TIMEOUT=9");

        assertThat(answer.lines("error"))
                .contains("FEN-44  The watchdog timeout 9s is not longer than the quorum device's sync timeout 30s.");
        assertThat(answer.out()).contains("Pacemaker does not start.");
    }

    @Test
    void aWatchdogTimeoutInTheCibIsFencingByWatchdog() {
        Answer answer = Answer.to("simulate", "wd3.xml", "n3.conf", "--fail", "host:node3");

        assertThat(answer.lines("fenced")).containsExactly("node3 by the watchdog timeout: it is gone without a good-bye");
        assertThat(Answer.to("check", "wd3.xml", "n3.conf").out()).doesNotContain("FEN-02", "FEN-03");
    }

    @Test
    void withoutDisksANodeThatHasLostQuorumIsResetWhateverThePolicySays() {
        Answer freeze = Answer.to("simulate", "watchdog-freeze.quorate", "--fail", "host:node1,host:node2");
        Answer ignore =
                Answer.to("simulate", "watchdog-freeze.quorate", "--assume", "no-quorum-policy=ignore", "--fail", "host:node1,host:node2");

        assertThat(freeze.lines("fenced")).containsExactly("node3 by its own watchdog: it has lost quorum, and sbd has no disks");
        assertThat(freeze.lines("lost")).containsExactly("C, which ran on node3: sbd has reset node3");
        assertThat(ignore.lines("fenced")).isEqualTo(freeze.lines("fenced"));
    }

    @Test
    void withDisksItStaysUpAsLongAsItReadsThem() {
        Answer answer =
                Answer.to("simulate", "watchdog-freeze.quorate", "--assume", "SBD_DEVICE=/dev/sdb", "--fail", "host:node1,host:node2");

        assertThat(answer.lines("fenced")).isEmpty();
        assertThat(answer.out()).contains("Without quorum on node3: what runs goes on, nothing is started.");
    }

    @Test
    void withoutDisksTheLastOfTwoNodesIsResetAsWell() {
        Answer answer = Answer.to("simulate", "watchdog-two-nodes-atb.quorate", "--assume", "auto_tie_breaker=0", "--assume", "two_node=1",
                "--fail", "host:node2");

        assertThat(answer.lines("fenced")).containsExactly("node1 by its own watchdog: it is the last of two nodes, and sbd has no disks");
        assertThat(answer.out()).contains("node1 has quorum (two_node: one vote is enough), and sbd does not trust it.");
    }

    @Test
    void aCibAloneWithWatchdogsAndAnEvenNumberOfNodesHasATieBreaker() {
        Answer answer = Answer.to("simulate", "watchdog2.xml", "--fail", "host:node2");

        assertThat(answer.lines("assumed")).contains("auto_tie_breaker is not known: taken as 1, which pcs writes for sbd without disks");
        assertThat(answer.lines("fenced")).containsExactly("node2 by the watchdog timeout: it is gone without a good-bye");
        assertThat(Answer.to("simulate", "watchdog2.xml", "--assume", "two_node=1", "--fail", "host:node2").lines("fenced"))
                .containsExactly("node1 by its own watchdog: it is the last of two nodes, and sbd has no disks");
    }

    @Test
    void aQuorumDeviceThatOutlastsTheWatchdogKeepsSbdFromResetting() {
        Answer slow = Answer.to("simulate", "watchdog2.xml", "qdev-noalg2.conf", "--do", "split:node1/node2");
        Answer fast = Answer.to("simulate", "watchdog2.xml", "qdev-noalg2.conf", "--assume", "SBD_WATCHDOG_TIMEOUT=35",
                "--assume", "stonith-watchdog-timeout=70", "--do", "split:node1/node2");

        assertThat(slow.lines("warning")).singleElement().asString().contains("sbd does not reset node2 in time, which counts as reset");
        assertThat(fast.lines("warning")).isEmpty();
        assertThat(fast.out()).contains("Without quorum on node2: sbd has no disks and resets its node.");
    }

    @Test
    void aScriptEnablesWhatTheClusterWaitsFor() {
        Answer byWatchdog = Answer.to("export", "--format", "pcs", "wd3.xml", "n3.conf");
        Answer byDisk = Answer.to("export", "--format", "pcs", "sbd-disk.xml", "n2.conf");
        Answer unknown = Answer.to("export", "--format", "pcs", "sbd-external.xml", "n2.conf");

        assertThat(byWatchdog.out()).containsSubsequence("pcs stonith sbd enable SBD_WATCHDOG_TIMEOUT=5", "pcs cluster start --all",
                "stonith-watchdog-timeout");
        assertThat(byDisk.out()).contains("pcs stonith sbd enable device=/dev/disk/by-id/scsi-1");
        assertThat(unknown.out()).doesNotContain("pcs stonith sbd enable device", "pcs stonith sbd enable SBD");
        assertThat(unknown.err()).contains("SBD is not set up: which disks it has is not known.");
    }

    @Test
    void olderVersionsTrustMore(@TempDir Path folder) throws IOException {
        String cib = Files.readString(Path.of("src/test/resources/cases/watchdog2.xml"));
        String old = written(folder, cib, "1.1.16-12.el7");
        Answer alone = Answer.to("simulate", old, "n2.conf", "--fail", "host:node2");
        assertThat(alone.lines("fenced")).containsExactly("node2 by the watchdog timeout: it is gone without a good-bye");
        assertThat(Answer.to("simulate", old, "n2.conf", "--do", "split:node1/node2").out()).contains("sbd before 1.3.1");
        assertThat(Answer.to("check", old, "n2.conf").out()).contains("sbd before 1.3.1 resets neither");

        String newer = written(folder, cib, "2.0.3-4.el8");
        Answer split = Answer.to("simulate", newer, "qdev-noalg2.conf", "--assume", "SBD_WATCHDOG_TIMEOUT=5", "--do", "split:node1/node2");
        assertThat(split.lines("warning")).singleElement().asString().contains("sbd does not reset node2 in time");
        assertThat(Answer.to("check", newer, "qdev-noalg2.conf", "--assume", "SBD_WATCHDOG_TIMEOUT=5").out())
                .contains("sbd before 1.4.2 trusts such a quorum").doesNotContain("Pacemaker does not start");
    }

    private static String written(Path folder, String cib, String pacemaker) throws IOException {
        return Files.writeString(folder.resolve("cib.xml"), cib.replace("</cluster_property_set>",
                "<nvpair id=\"dc\" name=\"dc-version\" value=\"%s\"/></cluster_property_set>".formatted(pacemaker))).toString();
    }
}
