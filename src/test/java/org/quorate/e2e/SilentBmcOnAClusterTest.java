package org.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Designs;
import org.quorate.RealTool;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibExporter;
import org.quorate.model.Design;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Play;

/// The real `fence_ipmilan` and ipmitool wait for a BMC that is down, and then the second level fences the node. The BMC's address is in
/// the cluster's own network, where no host has it.
@Tag("realcluster")
@Tag("full")
class SilentBmcOnAClusterTest {

    private static final String SPECIFICATION = """
            {"cluster_name": "silent",
             "networks": [{"cidr": "10.83.0.0/24", "gateway": "10.83.0.1", "nic": "eth0"}],
             "nodes": [{"name": "pine1", "addrs": ["10.83.0.11"]}, {"name": "pine2", "addrs": ["10.83.0.12"]},
                       {"name": "pine3", "addrs": ["10.83.0.13"]}]}
            """;

    private static Design design() {
        return Designs.cluster().named("silent").hosts("pine", 3).resourceDefault("resource-stickiness", "1000")
                .resource("web", "ocf:pacemaker:Dummy").location("web", "pine3", "100").location("web", "pine2", "50")
                .fence("bmc", "fence_ipmilan", "pine3").param("bmc", "ip", "10.83.0.113").param("bmc", "lanplus", "1")
                .param("bmc", "username", "admin").param("bmc", "password", "example")
                .fence("power", "fence_netns", "pine1", "pine2", "pine3").level("pine3", 1, "bmc").level("pine3", 2, "power").design();
    }

    @Test
    void theSecondLevelFencesAfterThePredictedTime(@TempDir Path folder) {
        RealTool.require("ipmitool");
        Design design = design();
        Play play = Play.on(design);
        play.then("bmc");
        Outcome predicted = play.then("host:host3");
        assertThat(predicted.fenced().getFirst().level()).contains(2);
        assertThat(Play.changes(predicted)).contains("web pine3>pine2 MOVED");

        try (RealCluster cluster = RealCluster.up("silent", folder, SPECIFICATION)) {
            cluster.push(new CibExporter().export(design, ExportOptions.DEFAULT).text());
            assertThat(ClusterStatus.running(cluster.status())).containsEntry("web", "pine3").doesNotContainKey("bmc");

            cluster.kill("pine3");
            long start = System.nanoTime();
            cluster.run("pine2", Map.of(), "timeout", "200", "sh", "-c",
                    "until ls /run/Dummy-web.state /run/*/Dummy-web.state 2>/dev/null | grep -q .; do sleep 0.5; done");
            long measured = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);

            long expected = predicted.downtimes().get("web").typical();
            System.out.printf("Silent BMC: recovered after %d s, predicted %d s%n", measured / 1000, expected / 1000);
            cluster.until("web runs on pine2", () -> ClusterStatus.running(cluster.status()), each -> "pine2".equals(each.get("web")));
            List<String> fencings = cluster.events().stream().filter(event -> event.contains("fence_")).toList();
            assertThat(fencings).isNotEmpty().allMatch(event -> event.contains("fence_netns") && event.contains("pine3"));
            assertThat(expected).isCloseTo(measured, withinPercentage(25));
        }
    }
}
