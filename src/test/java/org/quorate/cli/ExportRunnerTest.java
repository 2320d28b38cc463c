package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cli.CommandsTest.Outcome;
import org.quorate.export.pcs.Runner;

/// `--runner` and `export --build`.
class ExportRunnerTest {
    private static final String DESIGN = "src/test/resources/export/pcs/pcs-refuses.yaml";

    @TempDir
    private Path folder;

    /// @param options separated by blanks; `@` stands for the folder
    private Outcome export(String options) {
        return CommandsTest.run(Stream.concat(Stream.of("export", DESIGN), Stream.of(options.split(" ")))
                .map(word -> word.replace("@", folder + "/")).toArray(String[]::new));
    }

    @Test
    void writesTheRunnerAndPrintsItsChecksum() {
        export("--format pcs --runner @runner.bash -o @first.sh");
        Outcome outcome = export("--format pcs --build cib --runner @runner.bash -o @shop.sh");

        assertThat(outcome.code()).isZero();
        assertThat(outcome.err()).contains("runner: SHA-256 " + Runner.checksum(), "generic part of the script").doesNotContain("Copy ");
        assertThat(folder.resolve("runner.bash")).hasDigest("SHA-256", Runner.checksum());
        assertThat(folder.resolve("runner.bash.bak")).doesNotExist();
        assertThat(folder.resolve("shop.sh")).isExecutable().content().contains("RUNNER=runner.bash\n", "new_cib ")
                .doesNotContain("main()");
    }

    @Test
    void aChangeScriptUsesTheSameRunner() {
        String cases = "src/test/resources/cases/changes/";
        Outcome outcome = CommandsTest.run("diff", cases + "unchanged.xml", cases + "reconnect.yaml", "--format", "pcs", "--runner",
                folder + "/runner.bash", "-o", folder + "/change.sh");

        assertThat(folder.resolve("runner.bash")).as(outcome.err()).hasDigest("SHA-256", Runner.checksum());
        assertThat(folder.resolve("change.sh")).content().contains("RUNNER_SHA256=" + Runner.checksum()).doesNotContain("main()");
    }

    @Test
    void saysWhenTheRunnerIsNotBesideTheScript() {
        assertThat(export("--format pcs --runner @runner.bash").err()).contains("Copy runner.bash into the folder of the script.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --format crmsh --runner @old -o @new                         | --runner applies only to --format pcs
            --format png --build cib -o @old                             | --build applies only to --format pcs
            --format pcs --style plain --runner @old -o @new             | --runner applies only to a whole pcs script in the guarded style
            --format pcs --style plain --build pcs -o @old               | --build applies only to a whole pcs script in the guarded style
            --format pcs --section resources --build cib -o @old         | remove --section
            --format pcs --select app --runner @old -o @new              | remove --select
            --format pcs --build fast --runner @old -o @new              | Use --build pcs or --build cib.
            --format pcs --runner @old -o @./old                         | must be different files
            --format pcs --runner - -o @old                              | --runner needs the name of a file
            --format pcs --runner @old -o @missing/shop.sh               | shop.sh
            --format pcs --runner @missing/runner.bash -o @old           | runner.bash
            --format pcs --runner @design.yaml -o @old                   | is a design
            --format pcs --runner @old -o @design.yaml                   | is a design
            """)
    void aRefusalChangesNoFile(String options, String message) throws IOException {
        Path old = Files.writeString(folder.resolve("old"), "as it was");
        Path design = Files.copy(Path.of(DESIGN), folder.resolve("design.yaml"));

        Outcome outcome = export(options);

        assertThat(outcome.code()).isEqualTo(2);
        assertThat(outcome.err()).contains(message);
        assertThat(old).hasContent("as it was");
        assertThat(design).hasSameTextualContentAs(Path.of(DESIGN));
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files).containsExactlyInAnyOrder(old, design);
        }
    }

    @Test
    void warnsOfWhatPcsWillRefuse() throws IOException {
        Path design = Files.writeString(folder.resolve("design.yaml"),
                Files.readString(Path.of(DESIGN)).replace("ocf:pacemaker:Dummy", "ocf:heartbeat:IPaddr2"));

        Outcome outcome = CommandsTest.run("export", design.toString(), "--format", "pcs");

        assertThat(outcome.code()).isZero();
        assertThat(outcome.err()).contains("warning: pcs will refuse app: ocf:heartbeat:IPaddr2 requires the parameter ip.");
    }
}
