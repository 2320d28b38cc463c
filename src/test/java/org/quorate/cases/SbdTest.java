package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Listings;
import org.quorate.cli.Answer;
import org.quorate.cli.CheckAnswer;
import org.quorate.cli.SimulateAnswer;
import org.quorate.compose.Assumption;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Checker;
import org.quorate.rules.MissingData;
import org.quorate.rules.RuleVerdict;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Fencing by sbd, wherever it shows. Held against Pacemaker's and sbd's sources, since it needs a watchdog to run.
class SbdTest {

    @Test
    void disksThatNobodyNamesCountAsWorking() {
        SimulateAnswer answer = SimulateAnswer.to("sbd-external.xml", "n2.conf", "--fail", "host:node1");

        assertThat(answer.fenced()).containsExactly("node1 by node2 [sbd] gone");
        assertThat(answer.assumed()).containsKey("SBD_DEVICE").containsEntry("msgwait", "10s");
    }

    @Test
    void fencingByDiskTakesAsLongAsMsgwaitOrFails() {
        SimulateAnswer unknown = SimulateAnswer.to("sbd-disk.xml", "n2.conf", "--fail", "host:node1");
        SimulateAnswer slow = SimulateAnswer.to("sbd-disk.xml", "n2.conf", "--assume", "msgwait=60", "--fail", "host:node1");
        SimulateAnswer later = SimulateAnswer.to("sbd-external.xml", "n2.conf", "--assume", "msgwait=60", "--fail", "host:node1");

        assertThat(unknown.fenced()).hasSize(1);
        assertThat(unknown.assumed()).containsEntry("msgwait", "10s");
        assertThat(slow.unfenced())
                .containsExactly("node1 [times-out]");
        slow.states("fenced", "60s", "msgwait", "20s", "power_timeout");
        assertThat(later.states("timeline", "60s", "msgwait").seconds("fencing", "bound")).containsExactly(211.15);
    }

    @Test
    void rulesThatLackSbdsSettingsSaySo() {
        assertThat(skipped("sbd-disk.xml", "n2.conf")).containsEntry("FEN-40", MissingData.SBD_MSGWAIT).containsKey("FEN-45");
        assertThat(skipped("sbd-external.xml", "n2.conf")).containsEntry("FEN-38", MissingData.SBD_DEVICE)
                .containsEntry("FEN-39", MissingData.SBD_DEVICE);
        assertThat(skipped("watchdog2.xml", "qdev-noalg2.conf")).containsKey("FEN-45")
                .containsAllEntriesOf(Map.of("FEN-38", MissingData.SBD_DEVICE,
                        "FEN-39", MissingData.SBD_DEVICE, "FEN-40", MissingData.SBD_DEVICE, "FEN-41", MissingData.SBD_WATCHDOG_TIMEOUT,
                        "FEN-44", MissingData.SBD_WATCHDOG_TIMEOUT));
        assertThat(Answer.to("check", "sbd-disk.xml", "n2.conf").out()).contains("--assume msgwait=");
    }

    @Test
    void withoutATrustedQuorumTheStackDoesNotStart() {
        RuleVerdict.of("FEN-44", Assumption.SBD_WATCHDOG_TIMEOUT.of("9").apply(Listings.cases("watchdog2.xml", "qdev-noalg2.conf")))
                .finds(on("qdevice.10.9.0.1").ofCase("no-start").stating("9s", "30s"));
    }

    @Test
    void aWatchdogTimeoutInTheCibIsFencingByWatchdog() {
        SimulateAnswer answer = SimulateAnswer.to("wd3.xml", "n3.conf", "--fail", "host:node3");

        assertThat(answer.fenced()).containsExactly("node3 by - [watchdog] gone");
        assertThat(CheckAnswer.to("wd3.xml", "n3.conf").rules()).doesNotContain("FEN-02", "FEN-03");
    }

    @Test
    void withoutDisksANodeThatHasLostQuorumIsResetWhateverThePolicySays() {
        SimulateAnswer freeze = SimulateAnswer.to("watchdog-freeze.quorate", "--fail", "host:node1,host:node2");
        SimulateAnswer ignore =
                SimulateAnswer.to("watchdog-freeze.quorate", "--assume", "no-quorum-policy=ignore", "--fail", "host:node1,host:node2");

        assertThat(freeze.fenced()).containsExactly("node3 by - [watchdog] sbd-quorum");
        assertThat(freeze.resources("lost")).containsExactly("C node3>- node-reset");
        assertThat(ignore.fenced()).isEqualTo(freeze.fenced());
    }

    @Test
    void withDisksItStaysUpAsLongAsItReadsThem() {
        SimulateAnswer answer =
                SimulateAnswer.to("watchdog-freeze.quorate", "--assume", "SBD_DEVICE=/dev/sdb", "--fail", "host:node1,host:node2");

        assertThat(answer.fenced()).isEmpty();
        assertThat(answer.partitions()).containsExactly("[node3] 1/2");
        assertThat(answer.node("C")).isEqualTo("node3");
    }

    @Test
    void withoutDisksTheLastOfTwoNodesIsResetAsWell() {
        SimulateAnswer answer = SimulateAnswer.to("watchdog-two-nodes-atb.quorate", "--assume", "auto_tie_breaker=0", "--assume",
                "two_node=1",
                "--fail", "host:node2");

        assertThat(answer.fenced()).containsExactly("node1 by - [watchdog] sbd-alone");
        assertThat(answer.partitions()).containsExactly("[node1] 1/1 quorate");
    }

    @Test
    void aCibAloneWithWatchdogsAndAnEvenNumberOfNodesHasATieBreaker() {
        SimulateAnswer answer = SimulateAnswer.to("watchdog2.xml", "--fail", "host:node2");

        assertThat(answer.assumed().get("auto_tie_breaker")).startsWith("1");
        assertThat(answer.fenced()).containsExactly("node2 by - [watchdog] gone");
        assertThat(SimulateAnswer.to("watchdog2.xml", "--assume", "two_node=1", "--fail", "host:node2").fenced())
                .containsExactly("node1 by - [watchdog] sbd-alone");
    }

    @Test
    void aQuorumDeviceThatOutlastsTheWatchdogKeepsSbdFromResetting() {
        SimulateAnswer slow = SimulateAnswer.to("watchdog2.xml", "qdev-noalg2.conf", "--do", "split:node1/node2");
        SimulateAnswer fast = SimulateAnswer.to("watchdog2.xml", "qdev-noalg2.conf", "--assume", "SBD_WATCHDOG_TIMEOUT=35",
                "--assume", "stonith-watchdog-timeout=70", "--do", "split:node1/node2");

        assertThat(slow.states("warnings", "node2").warnings()).containsExactly("not-reset");
        assertThat(fast.warnings()).isEmpty();
        assertThat(fast.seconds("stop", "typical")).as("the watchdog resets node2 after 35s").containsExactly(42.1);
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
        assertThat(unknown.err()).contains("SBD");
    }

    @Test
    void olderVersionsTrustMore(@TempDir Path folder) throws IOException {
        String cib = Files.readString(Path.of("src/test/resources/cases/watchdog2.xml"));
        String old = written(folder, cib, "1.1.16-12.el7");
        SimulateAnswer alone = SimulateAnswer.to(old, "n2.conf", "--fail", "host:node2");
        assertThat(alone.fenced()).containsExactly("node2 by - [watchdog] gone");
        assertThat(SimulateAnswer.to(old, "n2.conf", "--do", "split:node1/node2").states("warnings", "1.3.1").warnings())
                .contains("not-reset");
        assertThat(RuleVerdict.of("FEN-42", Listings.cases(old, "n2.conf")).first().caseId()).contains("old-sbd");

        String newer = written(folder, cib, "2.0.3-4.el8");
        SimulateAnswer split = SimulateAnswer.to(newer, "qdev-noalg2.conf", "--assume", "SBD_WATCHDOG_TIMEOUT=5", "--do",
                "split:node1/node2");
        assertThat(split.states("warnings", "node2").warnings()).containsExactly("not-reset");
        RuleVerdict.of("FEN-44", Assumption.SBD_WATCHDOG_TIMEOUT.of("5").apply(Listings.cases(newer, "qdev-noalg2.conf")))
                .finds(on("qdevice.10.9.0.1").ofCase("old-sbd"));
    }

    private static Map<String, MissingData> skipped(String... files) {
        return new Checker(RuleCatalogue.standard()).check(Listings.cases(files)).unjudged().stream()
                .collect(Collectors.toMap(CheckResult.Unjudged::rule, CheckResult.Unjudged::missing));
    }

    private static String written(Path folder, String cib, String pacemaker) throws IOException {
        return Files.writeString(folder.resolve("cib.xml"), cib.replace("</cluster_property_set>",
                "<nvpair id=\"dc\" name=\"dc-version\" value=\"%s\"/></cluster_property_set>".formatted(pacemaker))).toString();
    }
}
