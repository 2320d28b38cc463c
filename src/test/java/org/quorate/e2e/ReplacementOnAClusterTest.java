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
import org.quorate.RealTool.Outcome;
import org.quorate.cli.Answer;

/// A change script replaces one of two nodes whose services are kept apart. A second change swaps the ids of the nodes.
@Tag("realcluster")
@Tag("full")
class ReplacementOnAClusterTest {
    private static final String SPECIFICATION = """
            {"cluster_name": "swap", "mode": "bare", "pcsd": "all", "shim_fence": ["fence_ipmilan"],
             "networks": [{"cidr": "10.95.0.0/24", "gateway": "10.95.0.1", "nic": "eth0"}],
             "nodes": [{"name": "fir1", "addrs": ["10.95.0.11"], "bmc": "10.95.0.111"},
                       {"name": "fir2", "addrs": ["10.95.0.12"], "bmc": "10.95.0.112"},
                       {"name": "fir4", "addrs": ["10.95.0.14"], "bmc": "10.95.0.114"}]}
            """;
    /// `#` is the number of the second node. pcs would give fir4 the id 3.
    private static final String DESIGN = """
            quorate: 6
            design: {pacemaker: "2.1.5"}
            cluster:
              name: swap
              corosync: {totem: {token: 10000}}
              nodes:
                - {node: fir1, nodeId: 1, addresses: [10.95.0.11], attributes: {room: east}, utilization: {cpu: 8}}
                - {node: fir#, nodeId: #, addresses: [10.95.0.1#], attributes: {room: west}}
              resourceDefaults: {resource-stickiness: 100}
              resources:
                - {primitive: fence-fir1, IPMI: 10.95.0.111, pcmk_host_list: fir1, pcmk_delay_base: 5s}}
                - {primitive: fence-fir#, IPMI: 10.95.0.11#, pcmk_host_list: fir#}}
                - {primitive: db, agent: "ocf:pacemaker:Dummy"}
                - {primitive: web, agent: "ocf:pacemaker:Dummy"}
              constraints:
                - {location: db-home, resource: db, node: fir1, score: 500}
                - {colocation: apart, resource: web, with: db, score: -INFINITY}
            """.replace("IPMI:", "agent: 'stonith:fence_ipmilan', parameters: {username: admin, password_script: /bin/true, ip:");
    private static final String CONFIGURATION = "cibadmin --query --scope configuration; cat /etc/corosync/corosync.conf";

    @TempDir
    private Path folder;

    private String file(String design) throws IOException {
        return Files.writeString(folder.resolve("design.yaml"), design).toString();
    }

    private String files(RealCluster cluster) throws IOException {
        Path files = Files.createDirectories(folder.resolve("files"));
        Files.writeString(files.resolve("cib.xml"), cluster.output("fir1", "cibadmin --query"));
        Files.writeString(files.resolve("corosync.conf"), cluster.output("fir1", "cat /etc/corosync/corosync.conf"));
        return files.toString();
    }

    private void assertSame(RealCluster cluster, String design) throws IOException {
        Answer remaining = Answer.to("diff", files(cluster), file(design));
        assertThat(remaining.code()).as(remaining.out() + remaining.err()).isZero();
    }

    private static Outcome run(RealCluster cluster, String arguments) {
        return cluster.run("fir1", Map.of("HACLUSTER_PASSWORD", "hacluster"), "sh", "-c", "cd /root; bash " + arguments);
    }

    private static void apply(RealCluster cluster, String arguments) {
        Outcome outcome = run(cluster, arguments);
        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(outcome.error()).doesNotContain("can leave it unfenced");
    }

    private static void assertWebRunsOn(RealCluster cluster, String node) {
        assertThat(cluster.output("fir1", "crm_mon -1r")).containsPattern("db.*Started fir1").containsPattern("web.*Started " + node);
    }

    @Test
    void noServiceStaysDownAndTheClusterEndsAsDesigned() throws IOException {
        String replaced = DESIGN.replace("#", "4");
        try (RealCluster cluster = RealCluster.up("swap", folder, SPECIFICATION)) {
            cluster.write("fir1", "/root/setup.bash", Answer.to("export", file(DESIGN.replace("#", "2")), "--format", "pcs").out());
            apply(cluster, "setup.bash --yes");
            cluster.output("fir4", "pcs cluster destroy");
            Answer script = Answer.to("diff", files(cluster), file(replaced), "--format", "pcs");
            assertThat(script.out()).as(script.err()).contains("FUNCTIONS=(join build push corosync verify back)");
            cluster.write("fir1", "/root/change.bash", script.out());

            changesNothingWithoutPcsd(cluster);
            for (String function : List.of("join", "build", "push", "corosync", "verify")) {
                boolean isOldNodeMember = !function.equals("verify");
                assertThat(cluster.output("fir1", "stonith_admin --list fir2").contains("fence-fir2")).isEqualTo(isOldNodeMember);
                apply(cluster, "change.bash " + function);
                assertWebRunsOn(cluster, List.of("join", "build").contains(function) ? "fir2" : "fir4");
            }
            assertSame(cluster, replaced);
            // This is how a script notices that an old machine still has an address.
            assertThat(cluster.output("fir1", "pcs pcsd status fir2")).contains("fir2: Online");
            assertThat(cluster.output("fir4", "crm_node --list").lines()).containsExactlyInAnyOrder("1 fir1 member", "4 fir4 member");

            swapsIds(cluster, replaced.replace("fir1, nodeId: 1", "fir1, nodeId: 4").replace("fir4, nodeId: 4", "fir4, nodeId: 1"));
            assertThat(cluster.events()).noneMatch(event -> event.contains("fence"));
        }
    }

    private static void changesNothingWithoutPcsd(RealCluster cluster) {
        String configuration = cluster.output("fir1", CONFIGURATION);
        cluster.pcsd("stop", "fir4");
        assertThat(run(cluster, "change.bash join").error()).contains("Cannot log in to fir4", "Nothing has been changed");
        assertThat(run(cluster, "change.bash corosync").error()).contains("join has not finished", "Nothing has been changed");
        assertThat(cluster.output("fir1", CONFIGURATION)).isEqualTo(configuration);
        assertWebRunsOn(cluster, "fir2");
        cluster.pcsd("start", "fir4");
    }

    private void swapsIds(RealCluster cluster, String design) throws IOException {
        String steps = Answer.to("diff", files(cluster), file(design), "--format", "pcs", "--allow-unsafe").out();
        String command = steps.lines().filter(line -> line.contains("to the new ids: ")).findFirst().orElseThrow().split("ids: ", 2)[1];
        cluster.output("fir1", "pcs cluster stop --all");
        for (String node : List.of("fir1", "fir4")) {
            cluster.output(node, "sed -i 's/nodeid: 1/nodeid: 4/; t; s/nodeid: 4/nodeid: 1/' /etc/corosync/corosync.conf; " + command);
        }
        cluster.output("fir1", "pcs cluster start --all --wait=180; crm_resource --wait");
        assertSame(cluster, design);
        assertWebRunsOn(cluster, "fir4");
        assertThat(cluster.output("fir1", "crm_attribute -N fir1 -n new -v 1; crm_attribute -N fir1 -n room -G -q").strip())
                .isEqualTo("east");
    }
}
