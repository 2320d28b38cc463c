package org.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Designs;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibExporter;
import org.quorate.model.Design;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Play;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Compares a failback and cold starts on a real cluster with their predictions.
@Tag("realcluster")
@Tag("full")
class PredictedRestartsTest {

    private static final String NODE = """
            {"name": "yew%1$d", "addrs": ["10.83.0.1%1$d"], "bmc": "10.83.0.11%1$d"}""";

    @TempDir
    private Path folder;

    /// `web` fails back to yew1. `db` prefers it too, but is sticky.
    private static Design design(int nodes) {
        Designs designs = Designs.cluster().named("restarts").hosts("yew", nodes);
        for (String service : List.of("web", "db")) {
            designs.resource(service, "ocf:pacemaker:Dummy").operation(service, "monitor", "10s").location(service, "yew1", "60")
                    .location(service, "yew2", "30");
        }
        for (int number = 1; number <= nodes; number++) {
            String device = "fence-yew" + number;
            designs.fence(device, "fence_ipmilan", "yew" + number).param(device, "ip", "10.83.0.11" + number)
                    .param(device, "username", "admin").param(device, "password", "of the controllers");
        }
        return designs.meta("db", "resource-stickiness", "1000").design();
    }

    private RealCluster start(int nodes) {
        String hosts = IntStream.rangeClosed(1, nodes).mapToObj(NODE::formatted).collect(Collectors.joining(", "));
        String specification = """
                {"cluster_name": "restarts", "shim_fence": ["fence_ipmilan"],
                 "networks": [{"cidr": "10.83.0.0/24", "gateway": "10.83.0.1", "nic": "eth0"}], "nodes": [%s]}
                """.formatted(hosts);
        return RealCluster.up("restarts", folder, specification);
    }

    private static void deploy(RealCluster cluster, Design design) {
        cluster.push(new CibExporter().export(design, ExportOptions.DEFAULT).text());
        await(cluster, "yew1", Play.engine(design).running());
    }

    @Test
    void threeNodesFailBackAndStartAfterFencingTheAbsentOne() {
        Design design = design(3);
        try (RealCluster cluster = start(3)) {
            deploy(cluster, design);
            Play play = Play.on(design);
            assertThat(services(play.then("host:host1").after().placement())).containsOnly(Map.entry("web", "yew2"),
                    Map.entry("db", "yew2"));
            Outcome back = play.then("return:host:host1");
            assertThat(services(back.after().placement())).containsOnly(Map.entry("web", "yew1"), Map.entry("db", "yew2"));

            // Fencing powers the host on again.
            cluster.kill("yew1");
            cluster.until("db has failed over", () -> running(cluster, "yew2"), each -> "yew2".equals(each.get("db")));
            await(cluster, "yew2", back.after());
            assertThat(status(cluster, "yew2", "--operations")).as("web ran on yew2 in between")
                    .containsPattern(
                            "(?s)<node name=\"yew2\">((?!</node>).)*<resource_history id=\"web\"((?!</resource_history>).)*task=\"stop\"");

            // Fencing only powers off, so that the absent host stays down.
            cluster.run("yew2", Map.of(), "crm_attribute", "--name", "stonith-action", "--update", "off");
            cluster.until("each node has the option",
                    () -> cluster.run("yew3", Map.of(), "cat", "/var/lib/pacemaker/cib/cib.xml").output(),
                    cib -> cib.contains("stonith-action"));
            Outcome predicted = Play.on(design).then("cold-start-without:host:host1");
            assertThat(predicted.fenced()).extracting(FencingOutcome::node).containsExactly("yew1");
            List.of("yew1", "yew2", "yew3").forEach(cluster::kill);
            int before = cluster.events().size();
            List.of("yew2", "yew3").forEach(cluster::power);

            await(cluster, "yew2", predicted.after());

            assertThat(fencing(cluster, before)).isNotEmpty().allMatch(event -> event.contains("\"yew1\""));
            assertThat(ClusterStatus.online(status(cluster, "yew2"))).containsExactlyInAnyOrder("yew2", "yew3");
        }
    }

    @Test
    void twoNodesWaitForEachOther() {
        Design design = design(2);
        try (RealCluster cluster = start(2)) {
            deploy(cluster, design);
            Play play = Play.on(design);
            Outcome alone = play.then("cold-start-without:host:host1");
            assertThat(alone).matches(each -> !each.isQuorate() && each.fenced().isEmpty() && services(each.after().placement()).isEmpty());
            List.of("yew1", "yew2").forEach(cluster::kill);
            int before = cluster.events().size();

            cluster.power("yew2");

            cluster.until("yew2 is the DC, and has nothing to do",
                    () -> cluster.run("yew2", Map.of(), "crmadmin", "--status", "yew2").said(), state -> state.contains("S_IDLE"));
            assertThat(status(cluster, "yew2")).contains("with_quorum=\"false\"");
            assertThat(running(cluster, "yew2")).isEmpty();
            assertThat(fencing(cluster, before)).isEmpty();

            cluster.power("yew1");
            Set<String> predicted = services(play.then("return:host:host1").after().placement()).keySet();
            cluster.until("all services run", () -> running(cluster, "yew2").keySet(), predicted::equals);
        }
    }

    private static void await(RealCluster cluster, String observer, ClusterCondition predicted) {
        Map<String, String> expected = services(predicted.placement());
        cluster.until("all runs as predicted: " + expected, () -> running(cluster, observer), expected::equals);
    }

    private static Map<String, String> running(RealCluster cluster, String observer) {
        String status = status(cluster, observer);
        return status.contains("<resources>") ? services(ClusterStatus.running(status)) : Map.of();
    }

    private static String status(RealCluster cluster, String observer, String... options) {
        return cluster.run(observer, Map.of(),
                Stream.concat(Stream.of("crm_mon", "-1", "--inactive", "--output-as=xml"), Stream.of(options)).toArray(String[]::new))
                .output();
    }

    private static List<String> fencing(RealCluster cluster, int before) {
        return cluster.events().stream().skip(before).filter(event -> event.contains("\"power\"") && event.contains("fence_ipmilan"))
                .toList();
    }

    private static Map<String, String> services(Map<String, String> placement) {
        Map<String, String> services = new HashMap<>(placement);
        services.keySet().retainAll(Set.of("web", "db"));
        return services;
    }
}
