package org.quorate.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.designfile.DesignFile;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.Nv;

class InitialDefaultsTest {

    private static final Path CASES = Path.of("src/test/resources/cases/upstream");

    @TempDir
    Path folder;

    @Test
    void aWholeDeploymentKeepsTheStickinessOfRhel9() throws Exception {
        assertThat(InitialDefaults.of(read("plain.yaml"), ExportOptions.DEFAULT)).containsExactly(Nv.of("resource-stickiness", "1"));
    }

    @Test
    void theValueOfTheDesignWins() throws Exception {
        assertThat(InitialDefaults.of(read("sticky.yaml"), ExportOptions.DEFAULT)).isEmpty();
    }

    @Test
    void aFragmentAddsNone() throws Exception {
        Design design = read("plain.yaml");

        assertThat(InitialDefaults.of(design, ExportOptions.DEFAULT.withSection("rsc_defaults"))).isEmpty();
        assertThat(InitialDefaults.of(design, ExportOptions.DEFAULT.withSelect(List.copyOf(design.topology().elements().ids())))).isEmpty();
    }

    @Test
    void anImportedDesignAddsNone() throws Exception {
        assertThat(InitialDefaults.of(edited("  name: oak\n", "  name: oak\n  importedCib: true\n"), ExportOptions.DEFAULT))
                .isEmpty();
    }

    @Test
    void rhel8HasNone() throws Exception {
        assertThat(InitialDefaults.of(edited("RHEL 9.2", "RHEL 8.8"), ExportOptions.DEFAULT)).isEmpty();
    }

    private Design edited(String old, String replacement) throws IOException, UnusableFileException {
        String text = Files.readString(CASES.resolve("plain.yaml")).replace(old, replacement);
        return DesignFile.read(Files.writeString(folder.resolve("design.yaml"), text)).design();
    }

    private static Design read(String name) throws IOException, UnusableFileException {
        return DesignFile.read(CASES.resolve(name)).design();
    }
}
