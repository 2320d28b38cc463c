package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cli.output.Display;

/// Checks that the text folds findings with one fault, and that no other output loses any.
class CheckSimilarFindingsTest {

    private static final String RULE = "DOM-02";

    /// Each rack powers the BMCs of its own hosts, so its nodes cannot be fenced when it fails.
    private static String racks(Path folder, int count) throws IOException {
        StringBuilder text = new StringBuilder("quorate: 2\ntopology:\n  racks:\n");
        for (int rack = 1; rack <= count; rack++) {
            text.append("    - {name: rack%d}\n".formatted(rack));
        }
        text.append("  hosts:\n");
        for (int rack = 1; rack <= count; rack++) {
            text.append("    - {name: node%d, place: rack%d, controller: {address: 10.9.0.%d}}\n".formatted(rack, rack, rack));
        }
        text.append("cluster:\n  name: racks\n  nodes: [{node: node1..node%d}]\n  fencing: {by: [controller]}\n".formatted(count));
        return Files.writeString(folder.resolve("racks.yaml"), text).toString();
    }

    private static String text(String... arguments) {
        return Answer.shown(Display.PLAIN, "", arguments).out();
    }

    @Test
    void racksWithOneFaultAreOneFindingOnlyInText(@TempDir Path folder) throws IOException {
        String design = racks(folder, 7);

        assertThat(text("check", design)).containsOnlyOnce(RULE).contains("6 similar findings for rack2 to rack7");
        assertThat(text("check", design, "--verbose").lines()).filteredOn(line -> line.contains("error " + RULE)).hasSize(7);
        assertThat(CheckAnswer.to(design).of(RULE)).hasSize(7);
        assertThat(text("check", design, "--format", "sarif")).contains("If rack2 fails", "If rack7 fails");
    }

    @Test
    void aFewRacksFoldToo(@TempDir Path folder) throws IOException {
        assertThat(text("check", racks(folder, 3))).containsOnlyOnce(RULE).contains("2 similar findings for rack2 and rack3");
    }

    @Test
    void anAcceptedRackIsLeftOut(@TempDir Path folder) throws IOException {
        String design = racks(folder, 7);
        accept(design, "{rule: DOM-02, object: rack2, reason: planned}");

        assertThat(text("check", design)).contains("5 similar findings for rack3 to rack7", "Accepted DOM-02: If rack2 fails");
    }

    @Test
    void findingsThatAreAcceptedTogetherFold(@TempDir Path folder) throws IOException {
        String design = racks(folder, 7);
        accept(design, "{rule: DOM-02, reason: planned}");

        assertThat(text("check", design)).containsOnlyOnce("Accepted DOM-02").contains("6 similar findings for rack2 to rack7");
    }

    private static void accept(String design, String acceptance) throws IOException {
        Files.writeString(Path.of(design), "settings:\n  waivers: [" + acceptance + "]\n", StandardOpenOption.APPEND);
    }
}
