package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Designs;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.Finding;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Checks that the output for people does not grow with alike nodes.
class LargeOutputTest {

    @TempDir
    private Path folder;

    /// Creates racks with two remote nodes each. Each node runs a clone instance and a service of its own.
    private Designs racks(int count) {
        Designs designs = Designs.cluster().hosts(3).feed("feed").resource("worker").clone("workers", "worker");
        for (int rack = 1; rack <= count; rack++) {
            designs.rack("rack" + rack).pdu("pdu" + rack, "feed");
            for (String node : List.of("far" + (2 * rack - 1), "far" + 2 * rack)) {
                designs.remote(node).place(node + "-host", "rack" + rack).supplies(node + "-host", "pdu" + rack)
                        .resource("app-" + node).confine("app-" + node, node);
            }
        }
        return designs.fenceEach().resourceDefault("resource-stickiness", "100");
    }

    private String file(Designs designs, String more) throws IOException {
        return Files.writeString(Files.createTempFile(folder, "design", ".yaml"), DesignText.print(designs.design(), Comments.NONE) + more)
                .toString();
    }

    /// Returns the report without its inventory.
    private String report(int racks, String settings) throws IOException {
        Path report = folder.resolve("report.html");
        Answer.to("export", file(racks(racks), settings), "--format", "report", "-o", report.toString());
        String html = Files.readString(report);
        Files.delete(report);
        return html.replaceAll("(?s)<style>.*?</style>|<svg.*?</svg>|<h2>Inventory.*?</table>", "").replaceAll("<[^>]*>", "");
    }

    @Test
    void aReportWithErrorsDoesNotGrow() throws IOException {
        String small = report(14, "");

        assertThat(report(28, "")).contains("Not ready", "similar findings for").hasLineCount((int) small.lines().count())
                .hasSizeLessThan(small.length() + 500);
    }

    @Test
    void aReportWithProceduresDoesNotGrow() throws IOException {
        String accepted = new Checker(RuleCatalogue.standard()).check(racks(28).design()).findings().stream().map(Finding::rule).distinct()
                .map("{rule: %s, reason: known}"::formatted).collect(Collectors.joining(", ", "settings: {waivers: [", "]}\n"));
        String small = report(14, accepted);
        String large = report(28, accepted);

        assertThat(large).contains("Repeat this step for 55 similar nodes", "any one of 28 racks", "app-far3 to app-far56")
                .hasSizeLessThan(small.length() + 1000);
    }

    @Test
    void simulateFoldsSimilarRowsUnlessVerbose() throws IOException {
        String small = file(racks(6), "");
        String large = file(racks(12), "");
        for (List<String> options : List.of(List.of("--fail", "feed"), List.of("--rolling"), List.<String>of())) {
            assertThat(simulate(large, options)).contains(" similar ").hasLineCount((int) simulate(small, options).lines().count());
        }
        assertThat(simulate(large, List.of("--fail", "feed", "--verbose"))).contains("app-far17").doesNotContain("similar resources");
        assertThat(simulate(large, List.of("--fail", "feed", "--format", "json"))).contains("app-far17");
        assertThat(simulate(large, List.of("--fail", "far1", "--verbose"))).contains("workers: 26 of 27 keep running.");
    }

    private static String simulate(String design, List<String> options) {
        return Answer.to(Stream.concat(Stream.of("simulate", design), options.stream()).toArray(String[]::new)).out();
    }

    @Test
    void diffFoldsEqualEditsAndShowsTheOneThatDiffers() throws IOException {
        Designs changed = racks(6);
        IntStream.rangeClosed(1, 12).forEach(number -> changed.param("app-far" + number, "delay", number == 12 ? "999" : "5")
                .meta("fence-far" + number, "target-role", "Stopped"));
        String before = file(racks(6), "");
        String after = file(changed, "");

        assertThat(Answer.to("diff", before, after).out()).containsOnlyOnce("Fencing of far").containsOnlyOnce("delay: 5")
                .contains("11 similar results for far2 to far12", "11 similar actions: app-far2 to app-far12", "delay: 999");
        assertThat(Answer.to("diff", before, after, "--format", "json").out()).contains("Fencing of far7", "resource app-far7");
    }
}
