package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class SarifReportTest {
    private static final String DESIGN = """
            quorate: 2
            cluster:
              nodes: [{node: n1}, {node: n2}]
              resources: [{primitive: a, agent: "ocf:heartbeat:IPaddr2"}, {primitive: b, agent: "ocf:heartbeat:IPaddr2"}]
            """;

    @TempDir
    private Path folder;

    private JsonNode run(String design) throws IOException {
        Path file = Files.writeString(folder.resolve("shop.yaml"), design);
        return new ObjectMapper().readTree(CommandsTest.run("check", file.toString(), "--format", "sarif").out()).at("/runs/0");
    }

    @Test
    void aRefusedFileHasARuleAndFailsTheInvocation() throws IOException {
        JsonNode run = run("quorate: 2\ncluster: [");
        assertThat(run.at("/invocations/0/executionSuccessful").asString()).isEqualTo("false");
        assertThat(run.at("/tool/driver/rules").findValuesAsString("id")).contains(run.at("/results/0/ruleId").asString());
    }

    @Test
    void rulesHaveALevelAndTheirPage() throws IOException {
        JsonNode run = run(DESIGN);
        assertThat(run.at("/invocations/0/executionSuccessful").asString()).isEqualTo("true");
        assertThat(run.at("/tool/driver/rules")).isNotEmpty().allSatisfy(rule -> {
            assertThat(rule.at("/defaultConfiguration/level").asString()).isIn("error", "warning", "note");
            assertThat(rule.at("/help/markdown").asString()).contains(rule.get("id").asString());
        });
    }

    @Test
    void fingerprintsAreDistinctAndSurviveMovedLines() throws IOException {
        List<String> fingerprints = run(DESIGN).findValuesAsString("ruleAndObjects/v1");
        assertThat(fingerprints).hasSizeGreaterThan(1).doesNotHaveDuplicates();
        assertThat(run(DESIGN.replace("cluster:", "\n\ncluster:")).findValuesAsString("ruleAndObjects/v1")).isEqualTo(fingerprints);
    }
}
