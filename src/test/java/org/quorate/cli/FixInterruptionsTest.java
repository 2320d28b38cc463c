package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Designs;
import org.quorate.model.Design;

@Tag("wording")
class FixInterruptionsTest {

    private static final String DESIGN = """
            quorate: 2
            topology:
              hosts: [{name: node1..node3}]
            cluster:
              name: shop
              corosync: {quorum: {two_node: 1}}
              nodes: [{node: node1..node3, addresses: ["10.0.0.{n}"]}]
              properties: {stonith-enabled: "false", no-quorum-policy: ignore}
              resources: [{primitive: web, agent: "systemd:nginx"}]
              constraints:
                - {location: cli-prefer-web, resource: web, node: node1, score: INFINITY}
                - {location: web-on-node2, resource: web, node: node2, score: 5000}
            """;

    @TempDir
    private Path folder;

    private String design(String text) throws IOException {
        return Files.writeString(folder.resolve("shop.yaml"), text).toString();
    }

    @Test
    void aStopOfTheClusterIsStatedWithItsReason() throws IOException {
        assertThat(Answer.to("fix", design(DESIGN), "QUO-04").err())
                .containsSubsequence("maintenance window", "must be stopped on all nodes", "two_node").doesNotContain("whole cluster");
    }

    @Test
    void aMoveIsStatedAlsoAfterAQuestion() throws IOException {
        assertThat(Answer.typing("1\n", "fix", design(DESIGN), "OPS-03", "--ask").err()).endsWith("Pacemaker moves web.\n");
    }

    @Test
    void aFixThatInterruptsNothingIsQuiet() throws IOException {
        assertThat(Answer.to("fix", design(DESIGN), "QUO-22").err()).contains("Set no-quorum-policy").doesNotContain("quorate diff");
    }

    @Test
    void aReloadNeedsNoMaintenanceWindow() {
        Designs cluster = Designs.cluster().nodes(2).remote("dune").fenceEach();
        Design before = cluster.design();

        assertThat(FixInterruptions.lines(before, cluster.param("dune", "reconnect_interval", "60s").design(), Optional.empty())).isEmpty();
    }

    @Test
    void aLargeDesignIsNotSimulated() throws IOException {
        String large = DESIGN.replace("[{name: node1..node3}]", "[{name: node1..node500}]");

        assertThat(Answer.to("fix", design(large), "QUO-22").err()).contains("Interruptions were not simulated");
    }
}
