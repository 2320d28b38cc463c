package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cli.Answer;
import org.quorate.cli.SimulateAnswer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Checks small inputs that were rebuilt from public problem reports.
class PublicReportsTest {

    private static final String FOLDER = "src/test/resources/cases/reports/";

    private static JsonNode json(String command, String file, String... more) {
        Stream<String> files = file.endsWith(".yaml") || file.endsWith(".sh") ? Stream.of(file) : Stream.of(file, "corosync.conf");
        Stream<String> rest = file.endsWith(".sh") ? Stream.of("--assume", "rest=none") : Stream.empty();
        return new ObjectMapper().readTree(Answer.to(Stream
                .of(Stream.of(command, "--format", "json"), files.map(FOLDER::concat), Stream.of(more), rest).flatMap(words -> words)
                .toArray(String[]::new)).out());
    }

    private static List<String> rules(JsonNode result, String list) {
        return result.findValues(list).stream().flatMap(each -> each.findValuesAsString("rule").stream()).toList();
    }

    @ParameterizedTest
    @CsvSource({"plugin-lists-other-nodes.txt, FEN-03, 3", "fence-compute-switches-nothing-off.xml, FEN-53, 1",
            "pdu-without-map.yaml, DOM-02, 2", "kindred-agents.yaml, RES-57, 4", "one-target-two-resources.xml, RES-49, 1",
            "reservations-split-over-devices.sh, FEN-62, 1", "fence-agent-needs-moving-address.xml, FEN-63, 1",
            "bundle-attributes-in-container.xml, RES-66, 1", "address-before-promotion.xml, RES-52, 1",
            "cloud-nodes-with-domain.sh, FEN-57, 1", "follower-probed-on-remotes.xml, RES-19, 1",
            "colocation-against-order.xml, RES-64, 1"})
    void theCauseIsFound(String file, String rule, int count) {
        assertThat(rules(json("check", file), "findings")).filteredOn(rule::equals).hasSize(count);
    }

    @Test
    void onlyWhatIsNotKnownIsSkipped() {
        assertThat(rules(json("check", "vm-definition-on-unwatched-mount.sh"), "unjudged")).contains("RES-38");
        assertThat(rules(json("check", "cloud-nodes-with-domain.sh"), "unjudged")).contains("FEN-03");
        assertThat(rules(json("check", "map-asked-for-though-given.xml"), "unjudged")).isNotEmpty().doesNotContain("FEN-57");
    }

    @Test
    void aSweepCanTryTheReturnOfEachNode() {
        JsonNode returns = json("sweep", "fence-agent-needs-moving-address.xml", "--returns").get("returns");
        assertThat(returns).hasSize(7).anySatisfy(each -> {
            assertThat(each.get("node").asString()).isEqualTo("worker2");
            assertThat(each.get("interrupted")).extracting(JsonNode::asString).contains("api0");
        });
    }

    @Test
    void aDeviceThatListsOtherNodesFencesNoClusterNode() {
        SimulateAnswer answer = SimulateAnswer.to(FOLDER + "plugin-lists-other-nodes.txt", FOLDER + "corosync.conf", "--fail", "birch");
        assertThat(answer.fenced()).isEmpty();
        assertThat(answer.unfenced()).hasSize(1);
    }

    @Test
    void nothingIsDemotedInABundleOnAHostThatIsDown() {
        SimulateAnswer answer = SimulateAnswer.to(FOLDER + "demoted-on-dead-host.xml", FOLDER + "corosync.conf", "--fail", "ash");
        assertThat(answer.resources("promoted")).containsExactly("db:1 store-1>store-1 takes-over");
        assertThat(answer.steps("stop")).isEmpty();
    }

    @Test
    void aMonitorHasTheTimeoutOfTheOperationDefaults() {
        SimulateAnswer answer = SimulateAnswer.to(FOLDER + "timeline-ignores-op-defaults.xml", FOLDER + "corosync.conf", "--fail", "edge1");
        assertThat(answer.seconds("detection", "typical")).containsExactly(165.0);
    }
}
