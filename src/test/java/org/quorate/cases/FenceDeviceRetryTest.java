package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cli.Answer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Checks a public report of fence devices that stayed stopped after failed starts.
class FenceDeviceRetryTest {

    private static final Path REPORT = Path.of("src/test/resources/cases/reports/fence-device-never-retried.sh");

    @TempDir
    Path folder;

    private static List<JsonNode> found(Path file) throws IOException {
        Answer answer = Answer.to("check", "--format", "json", "--assume", "rest=none", file.toString());
        assertThat(answer.code()).as(answer.err()).isLessThan(2);
        return new ObjectMapper().readTree(answer.out()).findValue("findings").findParents("rule").stream()
                .filter(finding -> finding.get("rule").asString().equals("OPS-04")).toList();
    }

    @Test
    void oneInfoFindingNamesAllDevices() throws IOException {
        assertThat(found(REPORT)).singleElement().satisfies(finding -> {
            assertThat(finding.get("severity").asString()).isEqualTo("info");
            assertThat(finding.get("objects")).extracting(JsonNode::asString).containsExactly("off-ash", "off-birch", "off-cedar");
        });
    }

    @ParameterizedTest
    @CsvSource({"resource-stickiness=100, failure-timeout=10min", "lanplus=1 (.*), lanplus=1 $1 meta failure-timeout=600",
            "avoids (.*), prefers $1=100", "c ash birch cedar, c ash birch cedar dogwood",
            "resource defaults update .*, property set start-failure-is-fatal=false"})
    void aDeviceThatIsRetriedOrNotConfinedHasNoFinding(String written, String instead) throws IOException {
        assertThat(found(Files.writeString(folder.resolve("commands.sh"), Files.readString(REPORT).replaceAll(written, instead))))
                .isEmpty();
    }
}
