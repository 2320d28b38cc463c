package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutsideTasksTest {

    private static final String DESIGN = """
            quorate: 4
            design:
              outside:
                - {task: Third task, when: after}
                - {task: Second task, blocks: [late]}
                - "First task\\nreboot \\\\"
            cluster:
              name: demo
              nodes: [{node: n1, addresses: [192.0.2.1]}]
              resources: [{primitive: early, agent: "ocf:heartbeat:Delay"}, {primitive: late, agent: "ocf:pacemaker:Dummy"}]
            """;

    @TempDir
    Path folder;

    private CommandsTest.Outcome export(String options) throws IOException {
        String file = Files.writeString(folder.resolve("design.yaml"), DESIGN).toString();
        return CommandsTest.run(Stream.concat(Stream.of("export", file, "--format"), Stream.of(options.split(" "))).toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(strings = {"pcs", "pcs --style plain", "pcs --stage 1", "ansible", "report"})
    void exportsListTheTasksInOrder(String options) throws IOException {
        // AssertJ's containsSubsequence needs quadratic time, and a report is long.
        assertThat(export(options).out()).contains("--stage").containsPattern(
                "(?s)Before the deployment.*First task.*Between stages 1 and 2.*Second task.*After the deployment.*Third task");
    }

    @Test
    void aTaskStaysInItsComment() throws IOException {
        assertThat(export("pcs").out()).contains("- First task reboot");
    }

    /// crmsh stores comments in the CIB, and refuses those with two hyphens.
    @Test
    void forCrmshOnlyTheTerminalListsTheTasks() throws IOException {
        CommandsTest.Outcome exported = export("crmsh");
        assertThat(exported.out()).doesNotContain("--", "First task");
        assertThat(exported.err()).contains("--stage", "First task");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pcs", "cib", "crmsh", "ansible", "hosts"})
    void onlyTheLastStageHasTheBlockedResource(String format) throws IOException {
        assertThat(export(format + " --stage 1").out()).contains("Delay").doesNotContain("Dummy");
        assertThat(export(format + " --stage 2").out()).contains("Dummy");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pcs --stage 0", "pcs --stage 3", "report --stage 1", "pcs --style plain --stage 1"})
    void anImpossibleStageIsRefused(String options) throws IOException {
        assertThat(export(options).code()).isEqualTo(2);
    }

    @Test
    void newListsTheTasksInOrder() {
        assertThat(CommandsTest.run("new", "--template", "ensa2", "--set", "platform=gcp", "-o", folder.resolve("new").toString()).err())
                .containsSubsequence("Before the deployment", "my-project", "/sapmnt", "Between stages", "sapping", "After", "sleep 60");
    }
}
