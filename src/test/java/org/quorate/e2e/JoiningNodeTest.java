package org.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Designs;
import org.quorate.RealTool.Outcome;
import org.quorate.export.ExportOptions;
import org.quorate.export.pcs.ChangeScript;
import org.quorate.export.pcs.PcsExporter;
import org.quorate.model.Design;

/// A change script gives a running cluster another node, which has its fence device and stays empty until the rest is pushed.
@Tag("realcluster")
@Tag("full")
class JoiningNodeTest {
    private static final String SPECIFICATION = """
            {"cluster_name": "grow", "mode": "bare", "pcsd": "all", "shim_fence": ["fence_ipmilan"],
             "networks": [{"cidr": "10.83.0.0/24", "gateway": "10.83.0.1", "nic": "eth0"}],
             "nodes": [{"name": "pine1", "addrs": ["10.83.0.11"], "bmc": "10.83.0.111"},
                       {"name": "pine2", "addrs": ["10.83.0.12"], "bmc": "10.83.0.112"}]}
            """;

    @TempDir
    private Path folder;

    private static Designs with(Designs designs, int number) {
        String node = "pine" + number;
        String device = "fence" + number;
        return designs.node(node).addresses(node, "10.83.0.1" + number).fence(device, "fence_ipmilan", node)
                .param(device, "ip", "10.83.0.11" + number).operation(device, "monitor", "60s").level(node, 1, device);
    }

    private static Designs alone() {
        return with(Designs.cluster().named("grow"), 1).resource("web", "ocf:pacemaker:Dummy").operation("web", "monitor", "10s");
    }

    private static String done(RealCluster cluster, String command) {
        Outcome outcome = cluster.run("pine1", Map.of("HACLUSTER_PASSWORD", "hacluster"), "sh", "-ec", "cd /root; " + command);
        assertThat(outcome.exit()).as(outcome.said()).isZero();
        return outcome.output();
    }

    @Test
    void joinsWithItsFencing() {
        Design after = with(alone(), 2).attribute("pine2", "rack", "b").location("web", "pine2", "-INFINITY").design();
        try (RealCluster cluster = RealCluster.up(folder, SPECIFICATION)) {
            cluster.write("pine1", "/root/before.bash", new PcsExporter().export(alone().design(), ExportOptions.DEFAULT).text());
            cluster.write("pine1", "/root/change.bash", ChangeScript.of(alone().design(), after, List.of(), ExportOptions.DEFAULT).text());
            cluster.write("pine1", "/root/after.bash", new PcsExporter().export(after, ExportOptions.DEFAULT).text());
            done(cluster, "bash before.bash");
            assertThat(cluster.run("pine1", Map.of(), "bash", "/root/change.bash").output()).contains("first run 'pcs cluster destroy'");
            assertThat(cluster.run("pine2", Map.of(), "pcs", "cluster", "destroy").exit()).isZero();

            assertThat(done(cluster, "bash change.bash join; crm_resource --wait; stonith_admin --list pine2"))
                    .contains("fence2");
            assertThat(cluster.status()).containsPattern("<node name=\"pine2\"[^>]* online=\"true\"[^>]* resources_running=\"0\"");

            assertThat(done(cluster, "bash change.bash build; bash change.bash push; bash after.bash --plan")).contains("Nothing to do");
            assertThat(cluster.events()).noneMatch(event -> event.contains("fence_ipmilan"));
        }
    }
}
