package org.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Designs;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibExporter;
import org.quorate.model.Design;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Play;
import org.quorate.simulate.whatif.fencing.FencingOutcome;

/// A start and a stop of the real `ocf:heartbeat:Delay` time out on a real cluster, with the predicted consequences.
@Tag("realcluster")
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PredictedTimeoutsTest {

    private static final String SPECIFICATION = """
            {"cluster_name": "timeouts", "shim_fence": ["fence_ipmilan"],
             "networks": [{"cidr": "10.83.0.0/24", "gateway": "10.83.0.1", "nic": "eth0"}],
             "nodes": [{"name": "yew1", "addrs": ["10.83.0.11"], "bmc": "10.83.0.111"},
                       {"name": "yew2", "addrs": ["10.83.0.12"], "bmc": "10.83.0.112"}]}
            """;
    private static final List<String> NODES = List.of("yew1", "yew2");
    /// The agent counts as running while this file exists.
    private static final String STATE = "/run/resource-agents/Delay_slow-start";
    private static final String FAIL_COUNT = "fail-count-slow-start#start_0";

    @TempDir
    private static Path folder;

    private final Design design = design();
    private RealCluster cluster;

    private static Design design() {
        Designs designs = Designs.cluster().named("timeouts").hosts("yew", 2).quorum("two_node", "1");
        delay(designs, "slow-start", "120", "0").operation("slow-start", "start", "0s", "timeout", "20s");
        delay(designs, "slow-stop", "0", "120").operation("slow-stop", "stop", "0s", "timeout", "60s");
        for (int i = 1; i <= NODES.size(); i++) {
            String name = "fence-yew" + i;
            designs.fence(name, "fence_ipmilan", "yew" + i).param(name, "ip", "10.83.0.11" + i).param(name, "username", "admin")
                    .param(name, "password", "of the controllers");
        }
        return designs.design();
    }

    private static Designs delay(Designs designs, String name, String start, String stop) {
        return designs.resource(name, "ocf:heartbeat:Delay").param(name, "startdelay", start).param(name, "stopdelay", stop)
                .param(name, "mondelay", "0").operation(name, "monitor", "2s").location(name, "yew1", "100");
    }

    /// Predictions begin with all resources running, so the probe must find the one that cannot start.
    @BeforeAll
    void up() {
        cluster = RealCluster.up("timeouts", folder, SPECIFICATION);
        cluster.run("yew1", Map.of(), "sh", "-c", "mkdir -p /run/resource-agents && touch " + STATE);
        cluster.push(new CibExporter().export(design, ExportOptions.DEFAULT).text());
        cluster.until("both run on yew1", this::running,
                now -> "yew1".equals(now.get("slow-start")) && "yew1".equals(now.get("slow-stop")));
    }

    @AfterAll
    void down() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Order(1)
    void aStartTimesOutOnEachNode() {
        Outcome predicted = Play.on(design).then("crash:slow-start");
        assertThat(predicted.placement()).containsEntry("slow-start", Optional.empty()).containsEntry("slow-stop", Optional.of("yew1"));
        assertThat(predicted.fenced()).isEmpty();

        cluster.run("yew1", Map.of(), "rm", STATE);
        long begin = System.nanoTime();
        cluster.until("the start has failed on yew2", () -> failCount("yew2"), "INFINITY"::equals);
        cluster.run("yew2", Map.of(), "crm_resource", "--wait");

        assertTime("start", begin, predicted);
        assertThat(running()).doesNotContainKey("slow-start").containsEntry("slow-stop", "yew1");
        assertThat(NODES).allSatisfy(
                node -> assertThat(predicted.after().running().node(node).attributes()).containsEntry(FAIL_COUNT, failCount(node)));
        assertThat(fenced()).isEmpty();
    }

    @Test
    @Order(2)
    void aStopTimesOutAndItsNodeIsFenced() {
        Play play = Play.on(design);
        play.then("crash:slow-start");
        Outcome predicted = play.then("standby:yew1");
        assertThat(predicted.placement()).containsEntry("slow-stop", Optional.of("yew2"));

        cluster.run("yew2", Map.of(), "crm_attribute", "--node", "yew1", "--name", "standby", "--update", "on");
        long begin = System.nanoTime();
        cluster.until("slow-stop runs on yew2", this::running, now -> "yew2".equals(now.get("slow-stop")));

        assertTime("stop", begin, predicted);
        assertThat(fenced()).containsExactly("yew1").isEqualTo(predicted.fenced().stream().map(FencingOutcome::node).toList());
        assertThat(running()).doesNotContainKey("slow-start");
    }

    private static void assertTime(String operation, long begin, Outcome predicted) {
        long measured = (System.nanoTime() - begin) / 1_000_000;
        System.out.printf("%s timeout: predicted %d ms, measured %d ms%n", operation, predicted.settled(), measured);
        assertThat(predicted.settled()).isCloseTo(measured, withinPercentage(25));
    }

    private Map<String, String> running() {
        return ClusterStatus.running(cluster.run("yew2", Map.of(), "crm_mon", "-1", "--output-as=xml").output());
    }

    private String failCount(String node) {
        return cluster.run("yew2", Map.of(), "crm_attribute", "--node", node, "--lifetime", "reboot", "--name", FAIL_COUNT, "--query",
                "--quiet").output().strip();
    }

    private List<String> fenced() {
        List<String> events =
                cluster.events().stream().filter(event -> event.contains("\"power\"") && event.contains("fence_ipmilan")).toList();
        return NODES.stream().filter(node -> events.stream().anyMatch(event -> event.contains("\"" + node + "\""))).toList();
    }
}
