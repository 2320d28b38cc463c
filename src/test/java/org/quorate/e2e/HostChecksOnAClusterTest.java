package org.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Designs;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.cli.Answer;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.yaml.Comments;
import org.quorate.export.ExportOptions;
import org.quorate.export.pcs.PcsExporter;

/// The guarded script refuses unprepared hosts before it changes anything, then builds a cluster with watchdog fencing that shows no drift.
/// pcs, pcsd, ssh and Pacemaker are real. systemd and sbd are stand-ins, and the watchdog is a null device.
@Tag("realcluster")
@Tag("full")
class HostChecksOnAClusterTest {
    private static final Map<String, String> ENVIRONMENT = Map.of("HACLUSTER_PASSWORD", "hacluster", "HOME", "/root");
    private static final String SPECIFICATION = """
            {"cluster_name": "tiny", "mode": "bare", "pcsd": "all",
             "networks": [{"cidr": "10.89.0.0/24", "gateway": "10.89.0.1", "nic": "eth0"}],
             "nodes": [{"name": "pine1", "addrs": ["10.89.0.11"]}, {"name": "pine2", "addrs": ["10.89.0.12"]}],
             "remotes": [{"name": "elm1", "addr": "10.89.0.31"}], "others": [{"name": "qnetd1", "addr": "10.89.0.5"}]}
            """;
    private static final String ADD_WATCHDOG = "mknod /dev/watchdog c 1 3";

    @TempDir
    private Path folder;

    private static Designs tiny() {
        return Designs.cluster().named("tiny").nodes("pine", 2).addresses("pine1", "10.89.0.11").addresses("pine2", "10.89.0.12")
                .totem("token", "10000").sbd().sbdOption("SBD_WATCHDOG_TIMEOUT", "30").property("stonith-watchdog-timeout", "60")
                .resource("elm1", "ocf:pacemaker:remote").param("elm1", "server", "10.89.0.31")
                .operation("elm1", "monitor", "60s").resource("web", "ocf:pacemaker:Dummy").operation("web", "monitor", "10s")
                .confine("web", "elm1");
    }

    @Test
    void deploysOnlyOnPreparedHosts() throws IOException {
        RealTool.require("sshd");
        try (RealCluster cluster = RealCluster.up(folder, SPECIFICATION)) {
            refusesClusterNodes(cluster);
            refusesTheDesign(cluster);
            refusesTheQnetdHost(cluster);
            refusesTheRemoteNode(cluster);
            refusesItsWatchdog(cluster);
            keepsTheNodeEmptyUntilSbdRuns(cluster);
            showsNoDrift(cluster);
        }
    }

    /// Without Debian's default cluster, as on other distributions.
    private static void refusesClusterNodes(RealCluster cluster) {
        List.of("pine1", "pine2").forEach(node -> cluster.output(node, "pcs cluster destroy"));
        cluster.output("pine1", "rm -f /usr/sbin/sbd");
        cluster.output("pine2", "echo hacluster:other | chpasswd -c SHA256");
        assertRefused(cluster, tiny(), "--check", "pine1: sbd is not installed", "pine2: pcsd rejects HACLUSTER_PASSWORD");
        cluster.output("pine2", "echo hacluster:hacluster | chpasswd -c SHA256; touch /var/lib/pacemaker/cib/cib.xml");
        List.of("pine1", "pine2").forEach(node -> installSbd(cluster, node));
        assertRefused(cluster, tiny(), "--yes", "pine1: sbd finds no usable watchdog", "pine2: corosync.conf or a CIB exists");
        cluster.output("pine1", ADD_WATCHDOG);
        cluster.output("pine2", ADD_WATCHDOG + "; rm /var/lib/pacemaker/cib/cib.xml");
    }

    private static void refusesTheDesign(RealCluster cluster) {
        assertRefused(cluster, tiny().sbd("/dev/absent").sbdOption("SBD_WATCHDOG_TIMEOUT", "90s"), "--yes",
                "SBD disk /dev/absent is missing",
                "SBD_WATCHDOG_TIMEOUT is 90s", "stonith-watchdog-timeout is 60 s");
        assertRefused(cluster, tiny().param("elm1", "server", "10.89.0.12"), "--yes", "elm1 has the address of pine2");
    }

    private static void refusesTheQnetdHost(RealCluster cluster) {
        Designs design = tiny().qdevice("ffsplit").qdeviceNet("host", "10.89.0.5");
        cluster.output("qnetd1", "pcs qdevice destroy net; pcs qdevice setup model net --start");
        assertEnded(run(cluster, design, "--check --phase setup"), 0, "All checks passed");
        cluster.output("qnetd1", "rm /etc/corosync/qnetd/nssdb/qnetd-cacert.crt");
        assertRefused(cluster, design, "--yes", "qnetd has no certificate");
        assertRefused(cluster, design.qdeviceNet("connect_timeout", "1"), "--yes", "not a valid connect_timeout");
        cluster.pcsd("stop", "qnetd1");
        assertRefused(cluster, design, "--yes", "pcsd of the qnetd host does not answer");
    }

    private static void refusesTheRemoteNode(RealCluster cluster) {
        cluster.output("elm1", "systemctl start pacemaker_remote");
        cluster.until("port 3121 listens", () -> cluster.output("elm1", "ss -ltn"), sockets -> sockets.contains(":3121"));
        assertRefused(cluster, tiny(), "--yes", "systemctl stop pacemaker_remote");
        cluster.output("elm1", "systemctl stop pacemaker_remote; touch /etc/corosync/corosync.conf");
        assertRefused(cluster, tiny(), "--yes", "elm1: corosync.conf or a CIB exists");
        cluster.output("elm1", "rm -f /etc/corosync/corosync.conf /usr/sbin/sbd");
    }

    private static void refusesItsWatchdog(RealCluster cluster) {
        assertRefused(cluster, tiny(), "--confirm-watchdog", "elm1: failed", "sbd is not installed");
        installSbd(cluster, "elm1");
        assertRefused(cluster, tiny(), "--yes", "elm1: not verified", "SBD_WATCHDOG_TIMEOUT=5", "--confirm-watchdog=elm1");
        allowSsh(cluster);
        assertRefused(cluster, tiny(), "--confirm-watchdog", "There is no watchdog at /dev/watchdog", "sbd_remote is not enabled");
        cluster.output("elm1", ADD_WATCHDOG + "; systemctl enable sbd_remote");
    }

    private static void keepsTheNodeEmptyUntilSbdRuns(RealCluster cluster) {
        cluster.output("elm1", "touch /etc/sbd-fails");
        assertEnded(run(cluster, tiny(), "--yes"), 1, "elm1: verified", "elm1 has joined", "sbd_remote is not running");
        assertEnded(run(cluster, tiny(), "--replace"), 1, "sbd_remote is not running", "Nothing has been changed.");
        assertThat(cluster.output("pine1", "cibadmin --query")).doesNotContain("id=\"web\"");
        cluster.output("elm1", "rm -f /etc/sbd-fails /run/realcluster/units/sbd_remote.failed; systemctl start sbd_remote");
        assertEnded(run(cluster, tiny(), "--replace"), 0, "sbd_remote is enabled and active", "Everything runs.");
    }

    private void showsNoDrift(RealCluster cluster) throws IOException {
        assertEnded(run(cluster, tiny(), "--plan"), 0, "Nothing to do");
        Path fetched = Files.createDirectory(folder.resolve("fetched"));
        Files.writeString(fetched.resolve("cib.xml"), cluster.output("pine1", "cibadmin --query"));
        Files.writeString(fetched.resolve("corosync.conf"), cluster.output("pine1", "cat /etc/corosync/corosync.conf"));
        Files.writeString(fetched.resolve("sbd"), cluster.output("pine1", "cat /etc/default/sbd"));
        Path design = folder.resolve("tiny.yaml");
        DesignFile.write(design, tiny().design(), Comments.NONE);
        assertThat(Answer.typing("", "diff", design.toString(), fetched.toString()).out()).startsWith("No configuration differences");
    }

    private static void installSbd(RealCluster cluster, String host) {
        SbdStandIn.install(cluster, host);
        cluster.output(host, "echo SBD_WATCHDOG_TIMEOUT=5 >/etc/default/sbd;"
                + " echo SBD_SYNC_RESOURCE_STARTUP=no >>/etc/default/pacemaker");
    }

    /// ssh knows the host key by the node's name only.
    private static void allowSsh(RealCluster cluster) {
        String newKey = "ssh-keygen -q -t ed25519 -N '' -f /etc/test-key; cat /etc/test-key.pub";
        cluster.write("elm1", "/etc/test-clients", cluster.output("pine1", newKey));
        cluster.write("pine1", "/etc/test-hosts", "elm1 " + cluster.output("elm1", newKey));
        cluster.write("pine1", "/etc/ssh/ssh_config", "IdentityFile /etc/test-key\nUserKnownHostsFile /etc/test-hosts\n");
        cluster.write("elm1", "/etc/test-sshd", "HostKey /etc/test-key\nAuthorizedKeysFile /etc/test-clients\nStrictModes no\n");
        cluster.output("elm1", "mkdir -p /run/sshd; usermod -p '*' root; /usr/sbin/sshd -f /etc/test-sshd");
    }

    private static Outcome run(RealCluster cluster, Designs designs, String option) {
        cluster.write("pine1", "/root/build.bash",
                new PcsExporter().export(designs.design(), ExportOptions.DEFAULT.withBuild("cib")).text());
        return cluster.run("pine1", ENVIRONMENT, "sh", "-c", "bash /root/build.bash " + option);
    }

    private static void assertRefused(RealCluster cluster, Designs designs, String option, String... reasons) {
        assertEnded(run(cluster, designs, option), 1, reasons);
        cluster.output("pine1", "test ! -e /etc/corosync/corosync.conf; test ! -e /var/lib/pcsd/known-hosts");
    }

    private static void assertEnded(Outcome outcome, int status, String... said) {
        assertThat(outcome.exit()).as(outcome.said()).isEqualTo(status);
        assertThat(outcome.said()).contains(said).doesNotContain("Traceback", "was not checked");
    }
}
