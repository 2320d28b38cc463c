package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.export.pcs.CorosyncChangeTest.conf;
import static org.quorate.export.pcs.CorosyncChangeTest.design;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.export.ExportOptions;
import org.quorate.finding.UnusableFileException;

/// The functions `corosync`, `outage` and `join` find what would stop them before their first change.
class MembershipChecksTest {
    private static final Path PCSD = Path.of("src/test/resources/export/pcs/pcsd-stand-in.py").toAbsolutePath();
    private static final String HOST = """
            {"cluster_configuration_exists": %s, "services": {"pacemaker": {"installed": true, "running": false},
             "corosync": {"installed": true, "running": false}, "pacemaker_remote": {"installed": false, "running": false},
             "sbd": {"installed": true, "running": false}}}""";

    @TempDir
    private Path folder;

    private ClusterOnAFile cluster(String before, String after) throws IOException, UnusableFileException {
        String script = ChangeScript.of(design(before), design(after), List.of(), ExportOptions.DEFAULT).text()
                .replace("=/etc/corosync/corosync.conf", "=" + folder + "/live.conf").replace("/var/lib/pcsd/", folder + "/")
                .replace("/etc/default/sbd", folder + "/sbd").replace("/etc/sysconfig/sbd", folder + "/sbd");
        Files.writeString(folder.resolve("live.conf"), conf(design(before)));
        return ClusterOnAFile.of(folder, design(before), script);
    }

    /// The beginning of a command during which a stand-in answers for the pcsd of a host.
    private String withPcsd(String host) {
        RealTool.require("openssl");
        return "python3 '%s' %s ".formatted(PCSD, host);
    }

    private void pcsdAnswers(String request, String answer) throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve("pcsd")).resolve(request), answer);
    }

    private void assertRefused(Outcome outcome, String... reasons) throws IOException {
        assertThat(outcome.exit()).as(outcome.said()).isEqualTo(1);
        assertThat(outcome.error()).contains(reasons).contains("Nothing has been changed");
        assertThat(new ClusterOnAFile(folder).calls().lines()).allMatch(call -> call.contains("host auth"));
    }

    @Test
    void joinLogsInBeforeItsFirstChange() throws IOException, UnusableFileException {
        ClusterOnAFile cluster = cluster("2", "3");

        assertRefused(cluster.run("started oak1 oak2; STRANGER=oak3 bash change.bash join"), "HACLUSTER_PASSWORD is not set");
        assertRefused(cluster.run("STRANGER=oak3 HACLUSTER_PASSWORD=wrong bash change.bash join"), "Cannot log in to oak3");
        Outcome outcome = cluster.run("STRANGER=oak3 HACLUSTER_PASSWORD=right bash change.bash join");

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(cluster.calls()).containsSubsequence("host auth oak3 addr=198.51.100.3", "cib-push", "cluster node add oak3")
                .doesNotContain("right");
    }

    @Test
    void aPipedPasswordStillLogsIn() throws IOException, UnusableFileException {
        ClusterOnAFile cluster = cluster("2", "3");

        Outcome outcome = cluster.run("started oak1 oak2; echo right | STRANGER=oak3 bash change.bash join");

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(cluster.calls()).contains("host auth oak3");
    }

    @Test
    void joinNeedsFreeAddressesOnAllLinks() throws IOException, UnusableFileException {
        Outcome outcome = cluster("2", "3").run("""
                sed -i 's/ring0_addr: .*\\.2$/&\\nring1_addr: 198.51.100.3/' live.conf; bash change.bash join""");

        assertRefused(outcome, "The cluster has 2 links, but oak3 has 1", "the address of oak2, 198.51.100.3");
    }

    @Test
    void joinForcesNoHostThatItCouldNotCheck() throws IOException, UnusableFileException {
        ClusterOnAFile cluster = cluster("3 watchdog", "4 watchdog");
        String join = withPcsd("oak4") + "bash change.bash join";

        assertRefused(cluster.run("crm_attribute -n have-watchdog -v true; started oak1 oak2 oak3; bash change.bash join"),
                "oak4 was not checked");
        assertRefused(cluster.run(join), "oak4 cannot be checked");
        pcsdAnswers("check_host", HOST.formatted(true));
        assertRefused(cluster.run(join), "oak4: corosync.conf or a CIB exists");
        pcsdAnswers("check_host", HOST.formatted(false));
        pcsdAnswers("check_sbd", "{\"watchdog\": {\"exist\": false}}");
        assertRefused(cluster.run(join), "oak4: sbd finds no usable watchdog");
        pcsdAnswers("check_sbd", "{\"watchdog\": {\"exist\": true}}");
        Outcome outcome = cluster.run("stand_in pgrep </dev/null; " + join);

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(cluster.calls()).containsSubsequence("cib-push", "maintenance-mode=true", "cluster stop --all",
                "cluster node add oak4 addr=198.51.100.4 --enable --force", "cluster start --all", "maintenance-mode=\n");
    }

    @Test
    void sbdThatTheDesignsLackIsFoundInTheCluster() throws IOException, UnusableFileException {
        ClusterOnAFile cluster = cluster("3", "2");

        assertRefused(cluster.run("crm_attribute -n have-watchdog -v true; bash change.bash corosync"), "auto_tie_breaker for 2 nodes");
        assertThat(cluster.run("started oak1 oak2 oak3; echo SBD_DEVICE=/dev/sdb >sbd; bash change.bash corosync").exit()).isZero();
    }

    @Test
    void aNodeIsEmptyBeforeItLeavesAStoppedCluster() throws IOException, UnusableFileException {
        ClusterOnAFile cluster = cluster("3 watchdog", "2 watchdog");

        assertRefused(cluster.run("""
                crm_attribute -n have-watchdog -v true; live constraint location app prefers oak3; started oak1 oak2 oak3
                crm_attribute -n maintenance-mode -v true; bash change.bash outage"""), "The cluster is in maintenance mode");
        assertThat(cluster.run("crm_attribute -n maintenance-mode -D; FROZEN=yes bash change.bash outage").error())
                .contains("app is still active on oak3");
        assertThat(cluster.calls()).doesNotContain("cluster stop");
        Outcome outcome = cluster.run("bash change.bash outage");

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(cluster.calls()).containsSubsequence("standby oak3", "cluster stop --all", "node remove oak3", "cluster start --all");
    }

    @Test
    void anOutageStopsIfMaintenanceModeCannotBeRead() throws IOException, UnusableFileException {
        Outcome outcome = cluster("3", "3 active").run("""
                stand_in crm_attribute <<<'echo Connection refused >&2; exit 102'; bash change.bash outage""");

        assertRefused(outcome, "Cannot read whether the cluster is in maintenance mode: Connection refused");
    }

    @Test
    void anOutageNeedsAllNodesAReadableFileAndValuesThatPcsAccepts() throws IOException, UnusableFileException {
        ClusterOnAFile cluster = cluster("3", "3 sideways");

        assertRefused(cluster.run("PCSD_DOWN=oak2 bash change.bash outage"), "oak2: Offline");
        assertRefused(cluster.run("bash change.bash outage"), "'sideways' is not a valid link_mode");
        assertRefused(cluster.run("rm live.conf; bash change.bash outage"), "live.conf");
    }

    @Test
    void aQuorumDeviceNeedsItsHost() throws IOException, UnusableFileException {
        ClusterOnAFile cluster = cluster("2", "2 device");
        String installed = "stand_in corosync-qdevice-net-certutil </dev/null; ";
        assertRefused(cluster.run(installed + "STRANGER=127.0.0.1 bash change.bash corosync"), "HACLUSTER_PASSWORD is not set");

        try (Socket silent = new Socket()) {
            silent.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String port = "sed -i '/require_qnetd/s/5403/%d/' change.bash; ".formatted(silent.getLocalPort());
            assertRefused(cluster.run(port + withPcsd("127.0.0.1") + "bash change.bash corosync"), "qnetd has no certificate",
                    "qnetd does not answer on port " + silent.getLocalPort());
        }
    }

    @Test
    void aTieBreakerThatTheDesignsLackKeepsTheDeviceFromARunningCluster() throws IOException, UnusableFileException {
        Outcome outcome = cluster("2", "2 device").run("""
                stand_in corosync-qdevice-net-certutil </dev/null
                sed -i s/two_node/auto_tie_breaker/ live.conf; bash change.bash corosync""");

        assertRefused(outcome, "pcs replaces auto_tie_breaker with a quorum device only in a stopped cluster");
    }
}
