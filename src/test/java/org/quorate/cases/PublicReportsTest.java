package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cli.Answer;

/// Checks small inputs that were rebuilt from public problem reports.
class PublicReportsTest {

    private static final String FOLDER = "src/test/resources/cases/reports/";

    private static JsonNode json(String command, String file, String... more) throws JsonProcessingException {
        Stream<String> files = file.endsWith(".yaml") || file.endsWith(".sh") ? Stream.of(file) : Stream.of(file, "corosync.conf");
        return new ObjectMapper().readTree(Answer.to(Stream
                .of(Stream.of(command, "--format", "json"), files.map(FOLDER::concat), Stream.of(more)).flatMap(words -> words)
                .toArray(String[]::new)).out());
    }

    private static List<String> rules(JsonNode result, String list) {
        return result.findValues(list).stream().flatMap(each -> each.findValuesAsText("rule").stream()).toList();
    }

    @ParameterizedTest
    @CsvSource({"plugin-lists-other-nodes.txt, FEN-03, 3", "fence-compute-switches-nothing-off.xml, FEN-53, 1",
            "pdu-without-map.yaml, DOM-02, 4"})
    void theCauseIsFound(String file, String rule, int count) throws JsonProcessingException {
        assertThat(rules(json("check", file), "findings")).filteredOn(rule::equals).hasSize(count);
    }

    @Test
    void aDeviceThatListsOtherNodesFencesNoClusterNode() {
        Answer answer = Answer.to("simulate", FOLDER + "plugin-lists-other-nodes.txt", FOLDER + "corosync.conf", "--fail", "birch");
        assertThat(answer.lines("fenced")).isEmpty();
        assertThat(answer.lines("unfenced")).hasSize(1);
    }

    @Test
    void nothingIsDemotedInABundleOnAHostThatIsDown() {
        Answer answer = Answer.to("simulate", FOLDER + "demoted-on-dead-host.xml", FOLDER + "corosync.conf", "--fail", "ash");
        assertThat(answer.out()).contains("promote timeout").doesNotContain("demote timeout", "stop db:0");
    }

    @Test
    void aMonitorHasTheTimeoutOfTheOperationDefaults() {
        Answer answer = Answer.to("simulate", FOLDER + "timeline-ignores-op-defaults.xml", FOLDER + "corosync.conf", "--fail", "edge1");
        assertThat(answer.out()).contains("165.0 s");
    }
}
