package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.finding.FileProblem;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Scenario;
import org.quorate.model.Settings;

class MigrationsTest {

    private static final String VERSION_0 = """
            # an old design
            quorate: 0
            topology:
              hosts:
                - {name: alpha}
              vms:
                # the shop
                - {name: web, host: alpha}
            diagram:
              alpha: {x: 10, y: 20.5, locked: true}
            """;

    @Test
    void a_design_of_version_0_is_brought_to_the_present_form_with_its_comments() throws UnusableFileException {
        DesignText.Parsed parsed = DesignText.parse("old.yaml", VERSION_0);
        assertThat(parsed.version()).isZero();
        assertThat(DesignText.print(parsed.design(), parsed.comments())).isEqualTo("""
                # an old design

                quorate: 9

                topology:
                  hosts:
                    - name: alpha
                  virtualMachines:
                    # the shop
                    - {name: web, host: alpha}

                diagram:
                  alpha: {at: [10, 20.5], locked: true}
                """);
    }

    @Test
    void problems_are_reported_where_they_stand_in_the_old_file() {
        UnusableFileException unusable = catchThrowableOfType(UnusableFileException.class, () -> DesignText.parse("old.yaml", """
                quorate: 0
                topology:
                  vms: [{name: web, host: alfa}]
                diagram:
                  alpha: {x: ten, y: 20}
                """));
        assertThat(unusable.problems()).extracting(FileProblem::toString).containsExactly(
                "Line 3, column 27: host refers to alfa, but no host has that name.",
                "Line 5, column 14: at is \"ten\"; expected a number.");
    }

    @Test
    void the_present_version_has_no_other_words() {
        UnusableFileException unusable = catchThrowableOfType(UnusableFileException.class,
                () -> DesignText.parse("new.yaml", VERSION_0.replace("quorate: 0", "quorate: 1")));
        assertThat(unusable.problems()).extracting(FileProblem::toString).containsExactly(
                "Line 6, column 3: vms is not a valid key for topology. Did you mean virtualMachines?",
                "Line 10, column 11: x is not a valid key for a spot.",
                "Line 10, column 18: y is not a valid key for a spot.");
    }

    @Test
    void the_old_file_is_kept_beside_the_new_one_for_good(@TempDir Path directory) throws IOException, UnusableFileException {
        Path file = directory.resolve("old.yaml");
        Files.writeString(file, VERSION_0);
        for (int i = 0; i < 3; i++) {
            DesignText.Parsed parsed = DesignFile.read(file);
            DesignFile.write(file, parsed.design(), parsed.comments());
        }
        assertThat(directory.resolve("old.yaml.v0.bak")).hasContent(VERSION_0);
        assertThat(DesignFile.read(file).version()).isEqualTo(9);
    }

    private static final String VERSION_1 = """
            quorate: 1

            settings:
              waivers:
                - {rule: NET-05, reason: A second switch is ordered.}
            """;

    @Test
    void anUnchangedDesignStaysInVersion1(@TempDir Path directory) throws IOException, UnusableFileException {
        Path file = Files.writeString(directory.resolve("web.yaml"), VERSION_1);
        DesignText.Parsed parsed = DesignFile.read(file);
        DesignFile.write(file, parsed.design(), parsed.comments());

        assertThat(file).hasContent(VERSION_1);
        assertThat(directory.resolve("web.yaml.v1.bak")).doesNotExist();
    }

    @Test
    void anEditRaisesTheVersionAndKeepsTheOldFile(@TempDir Path directory) throws IOException, UnusableFileException {
        Path file = Files.writeString(directory.resolve("web.yaml"), VERSION_1);
        DesignText.Parsed parsed = DesignFile.read(file);
        Settings.Waiver waiver = new Settings.Waiver("NET-05", Optional.empty(), "A second switch is ordered.", "A. Miller",
                Optional.of(LocalDate.of(2030, 3, 1)), Optional.empty());
        DesignFile.write(file, parsed.design().withSettings(parsed.design().settings().withWaivers(List.of(waiver))), parsed.comments());

        assertThat(file).content().startsWith("quorate: 9\n")
                .contains("- {rule: NET-05, reason: A second switch is ordered., by: A. Miller, until: 2030-03-01}");
        assertThat(directory.resolve("web.yaml.v1.bak")).hasContent(VERSION_1);
        assertThat(DesignFile.read(file).design().settings().waivers()).containsExactly(waiver);
    }

    @Test
    void aScenarioThatAsksForATimeIsSaved(@TempDir Path directory) throws IOException, UnusableFileException {
        Path file = Files.writeString(directory.resolve("web.yaml"), VERSION_1);
        DesignText.Parsed parsed = DesignFile.read(file);
        Scenario.Expectation expected = new Scenario.Expectation(Optional.empty(), Map.of(), List.of(), List.of(), List.of(), true,
                Optional.of(60), Map.of());
        Scenario scenario = new Scenario("quick", "", List.of(List.of("a")), expected);
        DesignFile.write(file, parsed.design().withScenarios(List.of(scenario)), parsed.comments());

        assertThat(file).content().startsWith("quorate: 9\n").contains("expect: {nobodyFenced: true, within: 60}");
        assertThat(directory.resolve("web.yaml.v1.bak")).hasContent(VERSION_1);
        assertThat(DesignFile.read(file).design().scenarios()).containsExactly(scenario);
    }
}
