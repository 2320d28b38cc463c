package org.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.RealTool.Outcome;
import org.quorate.designfile.DesignText;
import org.quorate.export.ExportOptions;
import org.quorate.export.change.Differences;
import org.quorate.export.pcs.ChangeScript;
import org.quorate.export.pcs.PcsExporter;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Cluster;
import org.quorate.model.Components;
import org.quorate.model.Design;

/// Change scripts add and remove a quorum device, rename a cluster that has one, and take a node out of a stopped cluster and into it.
///
/// These hosts cannot run SBD. Only the designs have it, so pcs runs the commands for the tie breaker without setting it.
@Tag("realcluster")
@Tag("full")
class MembershipChangesTest {
    private static final String SPECIFICATION = """
            {"cluster_name": "vote", "mode": "bare", "pcsd": "all",
             "networks": [{"cidr": "10.84.0.0/24", "gateway": "10.84.0.1", "nic": "eth0"}],
             "nodes": [{"name": "yew1", "addrs": ["10.84.0.11"]}, {"name": "yew2", "addrs": ["10.84.0.12"]}],
             "others": [{"name": "judge", "addr": "10.84.0.5"}]}
            """;
    private static final String DEVICE = "quorumDevices: [{name: qd, net: {host: 10.84.0.5, algorithm: ffsplit}}]";
    private static final String SBD = "sbd: {options: {SBD_WATCHDOG_TIMEOUT: 5}}";
    /// A cluster that lacks the tie breaker: its CIB has said whether SBD runs.
    private static final String PROPERTIES = "stonith-enabled: false, have-watchdog: true";

    @TempDir
    private Path folder;

    private static Design design(int nodes, String more) throws UnusableFileException {
        return DesignText.parse("vote.yaml", """
                quorate: 6
                cluster:
                  name: vote
                  nodes: [{node: %s, addresses: ["10.84.0.%s"]}]
                  properties: {%s}
                  resources: [{primitive: web, agent: "ocf:pacemaker:Dummy"}]
                  %s
                """.formatted(nodes == 1 ? "yew1" : "yew1..yew2", nodes == 1 ? "11" : "{n+10}",
                more.equals(SBD) ? PROPERTIES : "stonith-enabled: false", more)).design();
    }

    private static Outcome run(RealCluster cluster, Design before, Design after, String function) {
        cluster.write("yew1", "/root/change.bash", ChangeScript.of(before, after, List.of(), ExportOptions.DEFAULT).text());
        return cluster.run("yew1", Map.of("HACLUSTER_PASSWORD", "hacluster"), "sh", "-c", "cd /root; bash change.bash " + function);
    }

    private static void apply(RealCluster cluster, Design before, Design after, String function) {
        Outcome outcome = run(cluster, before, after, function);
        assertThat(outcome.exit()).as(outcome.said()).isZero();
    }

    /// Does the numbered steps. A manual one is an edit of the cluster's name, or ends with its command.
    private static void follow(RealCluster cluster, Design before, Design after) {
        for (String step : ChangeScript.steps(before, after, Differences.between(before, after), Optional.empty()).texts()) {
            if (step.startsWith("Run the change script: ")) {
                Stream.of(step.replaceAll(".*: |\\.", "").split(", ")).forEach(function -> apply(cluster, before, after, function));
            } else if (step.contains("cluster_name")) {
                for (String node : List.of("yew1", "yew2")) {
                    cluster.output(node, "sed -i 's/cluster_name: vote/cluster_name: poll/' /etc/corosync/corosync.conf");
                }
            } else {
                cluster.output("yew1", step.substring(step.indexOf(": ") + 2));
            }
        }
    }

    @Test
    void aRenamedClusterKeepsTheVoteOfItsQuorumDevice() throws UnusableFileException {
        Design before = design(2, DEVICE);
        Cluster renamed = Components.with(design(2, DEVICE + "\n  corosync: {totem: {link_mode: active}}").topology().cluster(), "name",
                "poll");
        Design after = before.withTopology(before.topology().withCluster(renamed));
        try (RealCluster cluster = RealCluster.up("rename", folder, SPECIFICATION)) {
            cluster.output("judge", "pcs qdevice destroy net; pcs qdevice setup model net --enable --start");
            cluster.write("yew1", "/root/setup.bash", new PcsExporter().export(before, ExportOptions.DEFAULT).text());
            cluster.output("yew1", "HACLUSTER_PASSWORD=hacluster bash /root/setup.bash --yes");

            follow(cluster, before, after);

            assertThat(cluster.output("yew2", "pcs status; corosync-cmapctl totem.link_mode")).contains("Cluster name: poll", "= active");
            assertThat(cluster.output("yew2", "crm_attribute --name cluster-name --query --quiet").strip()).isEqualTo("poll");
            cluster.output("yew1", "pcs cluster stop yew2");
            assertThat(cluster.output("yew1", "crm_resource --wait; corosync-quorumtool -s; crm_resource --locate -r web"))
                    .containsPattern("Total votes: +2").contains("on: yew1");
        }
    }

    @Test
    void changesTheVotersOfARunningCluster() throws UnusableFileException {
        Design two = design(2, "");
        try (RealCluster cluster = RealCluster.up("members", folder, SPECIFICATION)) {
            cluster.write("yew1", "/root/setup.bash", new PcsExporter().export(two, ExportOptions.DEFAULT).text());
            cluster.output("yew1", "HACLUSTER_PASSWORD=hacluster bash /root/setup.bash --yes");

            cluster.output("judge", "pcs qdevice destroy net || true");
            assertThat(run(cluster, two, design(2, DEVICE), "corosync").said()).contains("qnetd has no certificate", "Nothing has been");
            cluster.output("judge", "pcs qdevice setup model net --enable --start");
            apply(cluster, two, design(2, DEVICE), "corosync");
            assertThat(cluster.output("yew1", "corosync-quorumtool -s")).containsPattern("Expected votes: +3").doesNotContain("2Node");
            apply(cluster, design(2, DEVICE), two, "corosync");
            assertThat(cluster.output("yew2", "cat /etc/corosync/corosync.conf")).contains("two_node: 1").doesNotContain("device");

            cluster.output("yew1", "pcs constraint location web prefers yew2; crm_resource --wait");
            apply(cluster, design(2, SBD), design(1, SBD), "outage");
            assertThat(cluster.output("yew2", "find /run -name 'Dummy-web*'")).isBlank();
            assertThat(cluster.output("yew1", "crm_resource --wait; crm_resource --locate -r web; crm_node -l")).contains("on: yew1")
                    .doesNotContain("yew2");

            cluster.output("yew1", "pcs constraint remove location-web-yew2-INFINITY");
            apply(cluster, design(1, SBD), design(2, SBD), "join");
            assertThat(cluster.status()).containsPattern("<node name=\"yew2\"[^>]* online=\"true\"[^>]* resources_running=\"0\"")
                    .contains("maintenance-mode=\"false\"");
        }
    }
}
