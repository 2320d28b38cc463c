package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cli.output.Display;

/// Checks that the text of `check` leads with what matters, and does not mislead about the rest.
@Tag("wording")
class CheckFirstLinesTest {

    private static final String CASES = "src/test/resources/cases/reports/";
    private static final String CLUSTER = """
            quorate: 2
            topology:
              hosts:
                - {name: node1, controller: {address: 10.9.0.1}}
                - {name: node2, controller: {address: 10.9.0.2}}
                - {name: node3, controller: {address: 10.9.0.3}}
            cluster:
              name: shop
              nodes: [{node: node1..node3}]
              fencing: {by: [controller]}
            """;

    private static String check(String... arguments) {
        return Answer.shown(Display.PLAIN, "", arguments).out().replaceAll("\\s+", " ");
    }

    @Test
    void errorsThatFailTheCheckPrecedeCertainInfoFindings() {
        assertThat(check("check", CASES + "errors-last.sh")).containsSubsequence("If the input shows the whole cluster", "error FEN-03",
                "error FEN-09", "These findings apply in any case:", "info FEN-59", "Run 'quorate sweep'");
    }

    @Test
    void ringNumbersAreReportedEvenIfTheVersionIsUnknown() {
        assertThat(check("check", CASES + "old-rings.conf"))
                .contains("NET-17: 2 interface sections use ringnumber, so corosync 3 applies all of them to link 0.");
    }

    @Test
    void aPieceOfTheStatusIsRecognised() {
        assertThat(Answer.to("check", CASES + "status-piece.txt").err()).contains("cluster status output", "cibadmin --query");
    }

    @Test
    void anUnreadableFileDoesNotMakeOtherDesignsIncomplete(@TempDir Path folder) throws IOException {
        String first = Files.writeString(folder.resolve("a.yaml"), CLUSTER).toString();
        String second = Files.writeString(folder.resolve("b.yaml"), CLUSTER).toString();
        String broken = Files.writeString(folder.resolve("c.yaml"), "quorate: 2\ncluster: [").toString();

        assertThat(check("check", first, second, broken)).containsOnlyOnce("could not be read").doesNotContain("(incomplete)")
                .doesNotContain("Check passed");
    }

    @Test
    void metGoalsDoNotContradictAFailedCheck(@TempDir Path folder) throws IOException {
        String yaml = CLUSTER + "  resources: [{primitive: web, agent: 'systemd:nginx'}]\n"
                + "goals: [{survive: [crash]}]\n";
        String design = Files.writeString(folder.resolve("a.yaml"), yaml).toString();

        assertThat(check("check", design, "--fail-on", "info")).startsWith("Check failed: ")
                .contains("Apart from that, 1 of 1 service meets its goals.").doesNotContain("quorate sweep");
    }
}
