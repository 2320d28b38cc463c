package org.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cli.Answer;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.simulate.whatif.Play;
import org.quorate.spreadsheet.CsvText;

/// Builds a cluster on hosts that drop every packet but those of the firewall sheet, and compares two failovers with their predictions.
@Tag("realcluster")
@Tag("full")
class FlowsOnAClusterTest {

    private static final String DESIGN = "src/test/resources/paths/firewalled.yaml";
    private static final String GATEWAY = "10.91.0.254";
    private static final List<String> HOSTS = List.of("pine1", "pine2", "elm1", "qnetd", "gateway");
    private static final String SPECIFICATION = """
            {"cluster_name": "walled", "mode": "bare", "pcsd": ["pine1", "pine2", "elm1", "qnetd"], "shim_fence": ["fence_ipmilan"],
             "stub_agents": ["ocf:heartbeat:pgsql"],
             "networks": [{"cidr": "10.91.0.0/24", "nic": "eth0"}, {"cidr": "10.92.0.0/24"}],
             "nodes": [{"name": "pine1", "addrs": ["10.91.0.11", "10.92.0.11"], "bmc": "10.91.0.111"},
                       {"name": "pine2", "addrs": ["10.91.0.12", "10.92.0.12"], "bmc": "10.91.0.112"}],
             "remotes": [{"name": "elm1", "addr": "10.91.0.31", "bmc": "10.91.0.131"}],
             "others": [{"name": "qnetd", "addr": "10.91.0.5"}, {"name": "gateway", "addr": "10.91.0.254"}]}
            """;

    @Test
    void theExportedFlowsSufficeAndALostGatewayMovesTheService(@TempDir Path folder) throws IOException, UnusableFileException {
        Play play = Play.on(DesignText.parse(DESIGN, Files.readString(Path.of(DESIGN))).design());
        try (RealCluster cluster = RealCluster.up(folder, SPECIFICATION)) {
            String sheet = Answer.to("export", DESIGN, "--format", "firewall").out();
            HOSTS.forEach(host -> cluster.output(host, firewall(sheet, host)));
            build(cluster);
            assertRuns(cluster, play, "pine1");

            cluster.output("pine1", "iptables -I OUTPUT -d " + GATEWAY + " -j DROP");
            play.then("unreachable:" + GATEWAY + "@pine1");
            assertRuns(cluster, play, "pine2");

            cluster.output("pine1", "iptables -F OUTPUT");
            play.then("return:" + GATEWAY + "@pine1");
            awaitOutput(cluster, "attrd_updater -Q -n pingd -N pine1", "value=\"1\"");
            assertRuns(cluster, play, "pine2");

            cluster.kill("pine2");
            play.then("fail:pine2");
            assertRuns(cluster, play, "pine1");
            assertThat(ClusterStatus.online(cluster.status())).containsExactly("elm1", "pine1");
        }
    }

    private static String firewall(String sheet, String host) {
        List<String> rules = new ArrayList<>(List.of("-P INPUT DROP", "-A INPUT -i lo -j ACCEPT",
                "-A INPUT -m conntrack --ctstate ESTABLISHED -j ACCEPT"));
        for (List<String> cells : CsvText.rows(sheet)) {
            if (!List.of(cells.get(3).split(", ", -1)).contains(host)) {
                continue;
            }
            String source = cells.getFirst().equals("Clients") ? "" : " -s " + cells.get(2).replace(" ", "");
            for (String port : cells.get(6).split(", ", -1)) {
                String ports = port.isEmpty() ? "" : " --dport " + port.replace('-', ':');
                rules.add("-A INPUT%s -d %s -p %s%s -j ACCEPT".formatted(source, cells.get(4).replace(" ", ""), cells.get(5), ports));
            }
        }
        return rules.stream().map("iptables "::concat).collect(Collectors.joining("\n"));
    }

    private static void build(RealCluster cluster) {
        cluster.output("qnetd", "pcs qdevice destroy net; pcs qdevice setup model net --start");
        cluster.write("pine1", "/root/build.bash", Answer.to("export", DESIGN, "--format", "pcs").out());
        cluster.output("pine1", "HACLUSTER_PASSWORD=hacluster bash /root/build.bash --yes");
        awaitOutput(cluster, "corosync-quorumtool -s", "Total votes:      3");
        assertThat(cluster.output("pine1", "corosync-cfgtool -s")).contains("LINK ID 1").doesNotContain("disconnected");
    }

    /// The database is a stub, so a connection that passes the firewall is refused. Any other one times out.
    private static void assertRuns(RealCluster cluster, Play play, String node) {
        Map<String, String> predicted = new HashMap<>(play.condition().placement());
        predicted.keySet().retainAll(Set.of("vip", "db", "batch", "elm1"));
        assertThat(predicted).hasSize(4).containsEntry("db", node);
        cluster.until("the placement is " + predicted, () -> ClusterStatus.running(cluster.status()),
                running -> running.entrySet().containsAll(predicted.entrySet()));
        cluster.until("a client reaches the service", () -> connect(cluster, 5432), answer -> answer.contains("Connection refused"));
        assertThat(connect(cluster, 2224)).isEqualTo("exit 124\n");
    }

    private static String connect(RealCluster cluster, int port) {
        return cluster.output("gateway", "LC_ALL=C timeout 2 bash -c ': </dev/tcp/10.91.0.80/%d' 2>&1 || echo exit $?".formatted(port));
    }

    private static void awaitOutput(RealCluster cluster, String command, String text) {
        cluster.until(text, () -> cluster.run("pine1", Map.of(), "sh", "-c", command).output(), output -> output.contains(text));
    }
}
