package org.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.export.ExportOptions;
import org.quorate.export.corosync.CorosyncExporter;
import org.quorate.model.Design;
import org.quorate.report.AcceptanceTest;
import org.quorate.report.AcceptanceTest.Deed;
import org.quorate.report.AcceptanceTest.Line;
import org.quorate.report.AcceptanceTest.Stage;
import org.quorate.report.AcceptanceTests;
import org.quorate.report.Review;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.whatif.event.Event;

/// The acceptance tests in which a link or the quorum device fails, played with the report's own commands: the loss is noticed, and the
/// membership stays the same.
@Tag("realcluster")
@Tag("full")
class SparePartsOnAClusterTest {

    private static final String SPECIFICATION = """
            {"cluster_name": "spare", "corosync_conf": "corosync.conf",
             "networks": [{"cidr": "10.85.0.0/24", "nic": "eth0"}, {"cidr": "10.86.0.0/24"}],
             "nodes": [{"name": "pine1", "addrs": ["10.85.0.11", "10.86.0.11"]}, {"name": "pine2", "addrs": ["10.85.0.12", "10.86.0.12"]}],
             "others": [{"name": "arbiter", "addr": "10.85.0.5"}]}
            """;

    @ParameterizedTest
    @ValueSource(strings = {"ffsplit", "lms"})
    void nothingStops(String algorithm, @TempDir Path folder) throws IOException {
        Design design = Designs.cluster().named("spare").nodes("pine", 2).fenceEach().addresses("pine1", "10.85.0.11", "10.86.0.11")
                .addresses("pine2", "10.85.0.12", "10.86.0.12").qdevice(algorithm).qdeviceNet("host", "arbiter").qdeviceNet("tls", "off")
                .design();
        Files.writeString(folder.resolve("corosync.conf"), new CorosyncExporter().export(design, ExportOptions.DEFAULT).text());
        List<AcceptanceTest> tests = AcceptanceTests.of(Review.of(design, "", Optional.empty(), new Checker(RuleCatalogue.standard())));
        try (RealCluster cluster = RealCluster.up(folder, SPECIFICATION)) {
            say(cluster, "arbiter", "corosync-qnetd-certutil -i; systemctl start corosync-qnetd");
            List.of("pine1", "pine2").forEach(node -> say(cluster, node, "systemctl start corosync-qdevice"));
            cluster.until("the device votes", () -> say(cluster, "pine1", "corosync-quorumtool -s"),
                    said -> said.contains("Total votes:      3"));
            awaitLinks(cluster, false);
            String membership = membership(cluster);

            for (Stage stage : stages(tests, "Two Corosync links fail, one at a time")) {
                play(cluster, stage);
                awaitLinks(cluster, stage.events().getFirst() instanceof Event.Fail);
                isAsBefore(cluster, stage, membership);
            }

            Stage stage = stages(tests, "The quorum device fails").getFirst();
            play(cluster, stage);
            cluster.until("the device is missed", () -> say(cluster, "pine1", "corosync-qdevice-tool -s"),
                    said -> said.contains("Connect failed"));
            isAsBefore(cluster, stage, membership);
        }
    }

    private static List<Stage> stages(List<AcceptanceTest> tests, String title) {
        return tests.stream().filter(test -> test.title().equals(title)).findFirst().orElseThrow().stages();
    }

    private static void play(RealCluster cluster, Stage stage) {
        stage.deeds().stream().filter(Deed::isCommand).forEach(deed -> assertThat(
                cluster.run(deed.node().orElseThrow(), Map.of(), "sh", "-c", deed.text()).exit()).as(deed.text()).isZero());
    }

    private static void awaitLinks(RealCluster cluster, boolean isOneDown) {
        cluster.until("a link is down: " + isOneDown, () -> say(cluster, "pine2", "corosync-cfgtool -s"),
                said -> said.contains("LINK ID 1") && said.contains("disconnected") == isOneDown);
    }

    /// A message that goes round shows that the ring works, and is not merely waiting for its token.
    private static void isAsBefore(RealCluster cluster, Stage stage, String membership) {
        assertThat(stage.lines()).extracting(Line::text).containsExactly("Quorum is kept. No resource stops or moves.");
        String word = "w" + System.nanoTime();
        say(cluster, "pine1", "crm_attribute --name word --update " + word);
        cluster.until("pine2 hears pine1", () -> say(cluster, "pine2", "crm_attribute --name word --query"), said -> said.contains(word));
        assertThat(membership(cluster)).isEqualTo(membership).containsPattern("Quorate: +Yes");
    }

    private static String membership(RealCluster cluster) {
        return say(cluster, "pine1", "corosync-quorumtool -s | grep -E '^(Nodes|Ring ID|Quorate):'");
    }

    private static String say(RealCluster cluster, String host, String command) {
        return cluster.run(host, Map.of(), "sh", "-c", command).output();
    }
}
