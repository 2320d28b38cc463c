package org.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.export.ExportOptions;
import org.quorate.export.corosync.CorosyncExporter;
import org.quorate.model.Design;
import org.quorate.model.Scenario;
import org.quorate.report.AcceptanceTest.Deed;
import org.quorate.report.AcceptanceTest.Stage;
import org.quorate.report.AcceptanceTests;
import org.quorate.report.Review;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.quorum.Partitioning;
import org.quorate.simulate.whatif.Outcome;

/// Runs the report's commands for a split on four nodes with corosync and a quorum device. Each node must see the members and the quorum
/// that the prediction assumes, and the commands for the join must restore the cluster.
@Tag("realcluster")
@Tag("full")
class SplitsOnCorosyncTest {
    private static final List<String> NODES = List.of("pine1", "pine2", "pine3", "pine4");
    private static final Partitioning CONNECTED =
            new Partitioning(List.of(new Partitioning.Partition(Set.copyOf(NODES), Set.copyOf(NODES))), Set.of(), false);

    @TempDir
    private Path folder;

    private CorosyncHosts hosts;

    private record View(Set<Integer> members, boolean quorate) {
    }

    @BeforeEach
    void up() {
        hosts = CorosyncHosts.up(folder, NODES.size());
        hosts.all(NODES.stream().collect(Collectors.toMap(node -> node,
                node -> "ip address add fd79::%d/64 dev eth0 nodad".formatted(number(node)))));
    }

    @AfterEach
    void down() {
        hosts.close();
    }

    private static int number(String node) {
        return NODES.indexOf(node) + 1;
    }

    /// @param links the IP version of each link, such as `46`
    private static Design design(String transport, String links, String split) {
        Designs designs = Designs.cluster().named("splits").nodes("pine", NODES.size()).fenceEach().qdevice("ffsplit")
                .qdeviceNet("host", CorosyncHosts.address(100)).qdeviceNet("tls", "off").totem("token", "3000")
                .totem("crypto_cipher", "none").totem("crypto_hash", "none").totem("ip_version", links.equals("6") ? "ipv6" : "ipv4-6")
                .corosync(corosync -> corosync.withTransport(Optional.of(transport)));
        for (String node : NODES) {
            designs.addresses(node, links.chars()
                    .mapToObj(version -> version == '6' ? "fd79::" + number(node) : CorosyncHosts.address(number(node)))
                    .toArray(String[]::new));
        }
        return designs.design().withScenarios(
                List.of(new Scenario("Split", "", List.of(List.of("split:" + split), List.of("join")), Scenario.Expectation.NONE)));
    }

    @ParameterizedTest
    @CsvSource({"knet, 46, pine1+pine2/pine3+pine4", "knet, 46, pine4", "knet, 4, pine1/pine2+pine3", "udpu, 4, pine1+pine2/pine3+pine4",
            "udpu, 4, pine1", "udpu, 6, pine2+pine3", "udpu, 6, pine3"})
    void theCommandsCreateThePredictedPartitions(String transport, String links, String split) {
        Design design = design(transport, links, split);
        Review review = Review.of(design, DesignText.print(design, Comments.NONE), Optional.empty(), new Checker(RuleCatalogue.standard()));
        List<Stage> stages =
                AcceptanceTests.of(review).stream().filter(test -> test.title().equals("Split")).findFirst().orElseThrow().stages();
        Outcome outcome = review.whatIf().next(review.whatIf().running(), stages.getFirst().events());
        Map<String, View> predicted = new TreeMap<>();
        outcome.partitions().forEach(partition -> partition.nodes().forEach(node -> predicted.put(node,
                new View(partition.nodes().stream().map(SplitsOnCorosyncTest::number).collect(Collectors.toSet()), partition.quorate()))));
        assertThat(predicted).containsOnlyKeys(NODES);

        hosts.configure(new CorosyncExporter().export(design, ExportOptions.DEFAULT).text());
        start();
        awaitWholeCluster();
        run(stages.getFirst());
        hosts.until("the predicted partitions " + predicted, this::views, predicted::equals);
        run(stages.getLast());
        awaitWholeCluster();
    }

    /// Starts one daemon at a time. With udpu, a simultaneous start does not always form a cluster.
    private void start() {
        for (String node : NODES) {
            hosts.all(Map.of(node, "setsid corosync -f > /tmp/corosync 2>&1 < /dev/null &"));
            hosts.until(node + " joins", this::views,
                    views -> views.size() == number(node)
                            && views.values().stream().allMatch(view -> view.members().size() == number(node)));
        }
        NODES.forEach(node -> hosts.all(Map.of(node, "setsid corosync-qdevice -f > /tmp/qdevice 2>&1 < /dev/null &")));
    }

    private void run(Stage stage) {
        Map<String, String> said = hosts.all(stage.deeds().stream().filter(Deed::isCommand)
                .collect(Collectors.groupingBy(deed -> deed.node().orElseThrow(),
                        Collectors.mapping(Deed::text, Collectors.joining("\n")))));
        assertThat(said.values()).isNotEmpty().allMatch(String::isBlank);
    }

    private Map<String, View> views() {
        Map<String, View> views = new TreeMap<>();
        hosts.look(CONNECTED).forEach((node, seen) -> views.put(node, new View(seen.members(), seen.quorate())));
        return views;
    }

    private void awaitWholeCluster() {
        Set<Integer> all = IntStream.rangeClosed(1, NODES.size()).boxed().collect(Collectors.toSet());
        hosts.until("all nodes and the quorum device", () -> hosts.look(CONNECTED).values(),
                seen -> seen.size() == NODES.size()
                        && seen.stream().allMatch(each -> each.members().equals(all) && each.total() == NODES.size() + 1));
    }
}
