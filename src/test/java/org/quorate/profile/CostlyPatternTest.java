package org.quorate.profile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.analysis.Facts;
import org.quorate.cli.Answer;
import org.quorate.designfile.DesignFile;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.rules.catalogue.RuleCatalogue;

class CostlyPatternTest {

    /// Tries about 10^16 ways to split [#TEXT] before it fails.
    private static final String PATTERN = "(.*a){25}";
    private static final String TEXT = "a".repeat(60) + "b";
    private static final String DESIGN = """
            quorate: 2
            settings: {profile: team.yaml}
            topology:
              hosts: [{name: node1..node3}]
            cluster:
              nodes: [{node: node1..node3}]
              resources:
                - {primitive: power, agent: "stonith:fence_shop", parameters: {pcmk_host_map: "node2:TEXT", mode: TEXT}}
                - {primitive: long, agent: "ocf:shop:TEXT"}
            """.replace("TEXT", TEXT);

    @TempDir
    Path folder;

    private Path design(String agents) throws IOException {
        Files.writeString(folder.resolve("team.yaml"), "quorate: 3\nagents:\n  " + agents.replace("PATTERN", PATTERN) + "\n");
        return Files.writeString(folder.resolve("shop.yaml"), DESIGN);
    }

    @ParameterizedTest
    @CsvSource({"fence_shop: cuts power if mode=PATTERN, stonith:fence_shop", "fence_shop: plug PATTERN a name, stonith:fence_shop",
            "/PATTERN/: is server, ocf:shop:aaa"})
    void commandsNameTheAgentAndThePattern(String agents, String agent) throws IOException {
        String design = design(agents).toString();

        for (Answer answer : List.of(Answer.to("check", design), Answer.to("simulate", design, "--fail", "node2"),
                Answer.to("sweep", design))) {
            assertThat(answer.code()).as(answer.err()).isEqualTo(2);
            assertThat(answer.err()).hasLineCount(1).contains(agent, PATTERN);
        }
    }

    @Test
    void theWindowGetsAFinding() throws IOException, UnusableFileException {
        Path file = design("fence_shop: cuts power if mode=PATTERN");
        Design design = DesignFile.read(file).design();
        Profiles profiles = new Profiles(RuleCatalogue.standard(), Optional.empty(), folder.resolve("absent.yaml"));

        assertThat(profiles.check(design, Facts.of(design.topology()), Optional.of(file)).findings())
                .filteredOn(finding -> finding.rule().equals("profile")).singleElement()
                .satisfies(finding -> assertThat(finding.message()).contains("fence_shop", PATTERN));
    }
}
