package org.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Designs;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibExporter;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Play;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.simulate.whatif.timeline.TimelineStep;

/// Compares the attempts to connect to remote nodes with a real cluster. Each test has a remote node of its own.
@Tag("realcluster")
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RemoteAttemptsOnAClusterTest {

    private static final String SPECIFICATION = """
            {"cluster_name": "attempts", "shim_fence": ["fence_ipmilan"], "token": 5000,
             "networks": [{"cidr": "10.81.0.0/24"}],
             "nodes": [{"name": "pine1", "addr": "10.81.0.11", "bmc": "10.81.0.111"},
                       {"name": "pine2", "addr": "10.81.0.12", "bmc": "10.81.0.112"}],
             "remotes": [{"name": "elm1", "addr": "10.81.0.31", "bmc": "10.81.0.131"},
                         {"name": "elm2", "addr": "10.81.0.32", "bmc": "10.81.0.132"},
                         {"name": "elm3", "addr": "10.81.0.33", "bmc": "10.81.0.133"}]}
            """;
    private static final List<String> NODES = List.of("pine1", "pine2");

    @TempDir
    private static Path folder;
    private RealCluster cluster;

    @BeforeAll
    void up() {
        cluster = RealCluster.up(folder, SPECIFICATION);
    }

    @AfterAll
    void down() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void aConnectionCannotMoveBack() {
        Play play =
                deploy(design(1).resource("app1", "ocf:pacemaker:Dummy").location("app1", "elm1", "50").location("app1", "pine2", "10"));
        Outcome away = play.then("standby:pine1");
        run("crm_standby", "--node", "pine1", "--update", "on");
        await(away);

        Outcome back = play.then("start-fails:elm1@pine1", "unstandby:pine1");
        assertThat(back.fenced()).map(FencingOutcome::node).containsExactly("elm1");
        run("iptables", "-A", "OUTPUT", "-d", "10.81.0.31", "-p", "tcp", "--dport", "3121", "-j", "DROP");
        run("crm_standby", "--node", "pine1", "--delete");
        awaitBans(back, "elm1");
        await(back);
        assertThat(fencings("elm1")).isEqualTo(1);
    }

    @Test
    void withoutAnIntervalAStartWaitsAndTheNodeNeedsACleanup() {
        Designs designs = staysOff(2).resource("slow", "ocf:heartbeat:Delay").param("slow", "startdelay", "24")
                .param("slow", "stopdelay", "0")
                .param("slow", "mondelay", "0").operation("slow", "start", "0s", "timeout", "60s").resource("app2", "ocf:pacemaker:Dummy")
                .group("both", "slow", "app2").location("both", "elm2", "50").location("both", "pine2", "10");
        Play play = deploy(designs);

        Outcome lost = play.then("host:elm2-host");
        long begin = System.nanoTime();
        cluster.kill("elm2");
        await(lost);
        long measured = (System.nanoTime() - begin) / 1_000_000;
        // The BMCs of the test cluster take no time, and the node is fenced twice.
        long fencing = lost.timeline().stream().filter(step -> step.kind() == TimelineStep.Kind.FENCING)
                .mapToLong(step -> step.typical() - step.begin()).sum();
        long predicted = lost.downtimes().get("app2").typical() - 2 * fencing;
        System.out.printf("app2 was down for %d ms; predicted %d ms%n", measured, predicted);
        assertThat(predicted).isCloseTo(measured, withinPercentage(25));
        assertThat(fencings("elm2")).isEqualTo(2);

        Outcome back = play.then("return:host:elm2-host");
        assertThat(back.warnings()).containsExactly(new Warning.NotReconnected(List.of("elm2")));
        cluster.power("elm2");
        cluster.until("elm2 listens", () -> cluster.run("elm2", Map.of(), "ss", "-ltn").output(), ports -> ports.contains(":3121"));
        run("crm_resource", "--wait");
        awaitBans(back, "elm2");
        await(back);

        run("crm_resource", "--cleanup", "--resource", "elm2");
        await(play.then("return:resource:elm2"));
    }

    @Test
    void withAnIntervalTheNodeReturnsByItself() {
        Play play = deploy(staysOff(3).param("elm3", "reconnect_interval", "40s").resource("app3", "ocf:pacemaker:Dummy")
                .location("app3", "elm3", "500").location("app3", "pine2", "10"));

        Outcome lost = play.then("host:elm3-host");
        cluster.kill("elm3");
        await(lost);
        cluster.until("both nodes have given up", () -> banned("elm3"), NODES::equals);

        Outcome back = play.then("return:host:elm3-host");
        assertThat(back.after().placement()).containsEntry("app3", "elm3");
        long begin = System.nanoTime();
        cluster.power("elm3");
        await(back);
        long measured = (System.nanoTime() - begin) / 1_000_000;
        System.out.printf("elm3 was back after %d ms; predicted %d ms, at worst %d ms%n", measured, back.settled(), back.settledAtLatest());
        assertThat(measured).isLessThan(back.settledAtLatest());
        assertThat(fencings("elm3")).isEqualTo(1);
    }

    private static Designs design(int number) {
        String remote = "elm" + number;
        Designs designs = Designs.cluster().named("attempts").hosts("pine", 2).quorum("two_node", "1")
                .resourceDefault("resource-stickiness", "100").remote(remote).param(remote, "server", "10.81.0.3" + number)
                .operation(remote, "monitor", "5s", "timeout", "10s").operation(remote, "start", "0s", "timeout", "20s")
                .operation(remote, "migrate_from", "0s", "timeout", "15s").location(remote, "pine1", "500");
        Map.of("pine1", "111", "pine2", "112", remote, "13" + number)
                .forEach((node, bmc) -> designs.fence("fence-" + node, "fence_ipmilan", node)
                        .param("fence-" + node, "ip", "10.81.0." + bmc));
        return designs;
    }

    private static Designs staysOff(int number) {
        return design(number).param("fence-elm" + number, "pcmk_reboot_action", "off");
    }

    private Play deploy(Designs designs) {
        cluster.push(new CibExporter().export(designs.design(), ExportOptions.DEFAULT).text());
        Play play = Play.on(designs);
        await(play.then());
        return play;
    }

    private void await(Outcome predicted) {
        Map<String, String> expected = withoutFenceDevices(predicted.after().placement());
        cluster.until("all runs as predicted: " + expected, () -> withoutFenceDevices(ClusterStatus.running(cluster.status())),
                expected::equals);
    }

    private static Map<String, String> withoutFenceDevices(Map<String, String> placement) {
        Map<String, String> rest = new HashMap<>(placement);
        rest.keySet().removeIf(resource -> resource.startsWith("fence-"));
        return rest;
    }

    private void awaitBans(Outcome predicted, String remote) {
        List<String> expected = NODES.stream()
                .filter(node -> predicted.after().running().node(node).attributes().containsKey(startFailures(remote))).toList();
        assertThat(expected).isNotEmpty();
        cluster.until("%s is banned from %s".formatted(remote, expected), () -> banned(remote), expected::equals);
    }

    private List<String> banned(String remote) {
        String counts = cluster.run("pine1", Map.of(), "attrd_updater", "--query", "--all", "--name", startFailures(remote)).output();
        return NODES.stream().filter(node -> counts.contains("host=\"%s\" value=\"INFINITY\"".formatted(node))).toList();
    }

    private static String startFailures(String remote) {
        return "fail-count-" + remote + "#start_0";
    }

    private long fencings(String remote) {
        return cluster.events().stream().filter(event -> event.contains("fence_ipmilan") && event.contains("\"" + remote + "\"")).count();
    }

    private void run(String... command) {
        assertThat(cluster.run("pine1", Map.of(), command).exit()).as(String.join(" ", command)).isZero();
    }
}
