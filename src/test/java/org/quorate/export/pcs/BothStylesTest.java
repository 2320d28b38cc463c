package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.export.DesignsToExport;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibExporter;
import org.quorate.export.pcs.command.RunTime;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;

/// The plain and the guarded script build, with the real pcs, what the CIB export says; then the script's own plan finds nothing to do.
class BothStylesTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = "shop-1")
    void buildWhatTheCibExportSays(String name) throws IOException, UnusableFileException {
        RealTool.require("pcs");
        Design design = DesignsToExport.named(name);
        String exported = new CibExporter().export(design.withTopology(RunTime.without(design.topology())), ExportOptions.DEFAULT).text()
                .replaceAll("QUORATE-SECRET\\(([^)]+)\\)", "of $1");
        Map<String, String> environment = new HashMap<>();
        new PcsExporter().plan(design).secrets().variables().forEach((secret, variable) -> environment.put(variable, "of " + secret));
        Files.writeString(folder.resolve("exported.xml"), exported);
        RunnerFiles.copyPythonTo(folder);
        write(design, "plain");
        write(design, "guarded");

        Outcome outcome = new ScriptRun(folder, Files.readString(Path.of("src/test/resources/export/pcs/both-styles.bash")))
                .withPcsLoaded(environment);

        if (name.equals(DesignsToExport.FAULTY)) {
            assertThat(outcome.error()).contains("'db' already exists", "Nothing has been changed.");
            return;
        }
        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(outcome.output()).endsWith("Nothing to do: the configuration is as designed.\n".repeat(2));
        assertThat(Comparison.built(Files.readString(folder.resolve("guarded.xml")))).isEqualTo(Comparison.built(exported));
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource(DesignsToExport.ALL)
    void alwaysDo(String name) throws IOException, UnusableFileException {
        buildWhatTheCibExportSays(name);
    }

    private void write(Design design, String style) throws IOException {
        Files.writeString(folder.resolve(style + ".bash"), new PcsExporter().export(design, ExportOptions.DEFAULT.withStyle(style)).text());
    }
}
