package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cli.output.Display;

/// Checks the layout and wording of the text that `check` and `import` print around their findings.
@Tag("wording")
class CheckLayoutTest {

    private static final String REVIEW = "samples/review-me";
    private static final String HEALTHY = "src/test/resources/fixed-designs/three-node-remotes-guests.yaml";

    private static List<String> check(String... arguments) {
        return Answer.shown(Display.PLAIN, "", arguments).out().lines().toList();
    }

    @Test
    void theVerdictIsFirstAndTheSummaryLast() {
        List<String> lines = check("check", REVIEW);

        assertThat(lines.getFirst()).isEqualTo("Check failed: 11 errors, 2 warnings");
        assertThat(lines.get(2)).startsWith(REVIEW + "/cib.xml:7: error QUO-22: ");
        assertThat(lines).anyMatch(line -> line.startsWith(REVIEW + "/cib.xml: warning QUO-19: "))
                .anyMatch(line -> line.contains("warning FEN-23") && line.endsWith(" (same cause)"));
        assertThat(lines.getLast()).isEqualTo("11 errors, 2 warnings. Apply 7 automatic fixes: quorate fix " + REVIEW + " -o shop.yaml");
        assertThat(lines).filteredOn(line -> !line.startsWith(REVIEW)).allMatch(line -> line.length() <= 100);
        assertThat(check("check", HEALTHY)).containsExactly(
                "Check incomplete: 0 errors, 0 warnings. 1 of 6 services meets its goals only under conditions.",
                "", "GOAL-01: The verdict for db-3 is conditional (crash, host, rack, nodes). Met if db-3 starts within",
                "49 s.", "Time limits apply to typical times (up to 251 s plus the database's own recovery), not to the worst",
                "case (596 s).",
                "Not checked: 1 rule (no data). See --verbose.");
    }

    @Test
    void theVerdictAgreesWithTheExitCode() {
        String input = "src/test/resources/cases/reports/vm-definition-on-unwatched-mount.sh";
        assertThat(check("check", input).getFirst()).startsWith("Check passed: ");
        assertThat(check("check", input).get(1)).isEqualTo("Assumed that the input shows the whole cluster.");
        assertThat(check("check", input, "--fail-on", "info").getFirst()).startsWith("Check failed: ");
        assertThat(check("check", HEALTHY, REVIEW).getFirst()).isEqualTo("Check failed: 11 errors, 2 warnings (2 designs)");
    }

    @Test
    void theSuggestedCommandAppliesTheCountedFixes(@TempDir Path folder) {
        Answer fixed = Answer.to("fix", REVIEW, "-o", folder.resolve("shop.yaml").toString());

        assertThat(fixed.err().lines()).filteredOn(line -> line.matches("[A-Z]{3}-\\d+ [A-Z].*")).hasSize(7);
        assertThat(check("check", REVIEW, "--assume", "SBD_DEVICE=/dev/a b").getLast())
                .endsWith("quorate fix " + REVIEW + " --assume SBD_DEVICE='/dev/a b' -o shop.yaml");
    }

    @Test
    void aMissingFileStandsOutFromRoutineSkips() {
        List<String> lines = Answer.shown(new Display(100, true, false), "", "check", REVIEW + "/cib.xml").out().lines().toList();

        assertThat(lines.get(1)).matches("\033\\[1mINCOMPLETE: \\d+ rules skipped. corosync.conf is missing.*");
        assertThat(lines.get(lines.size() - 2)).startsWith("\033[2mNot checked: ");
        assertThat(lines.getLast()).contains("(incomplete)");
    }

    @Test
    void verboseListsTheSkippedRules() {
        assertThat(check("check", REVIEW)).noneMatch(line -> line.contains("DOM-01"));
        assertThat(check("check", REVIEW, "--verbose")).anyMatch(line -> line.startsWith("Skipped ") && line.contains("DOM-01"));
    }

    @Test
    void anImportStartsWithItsResult(@TempDir Path folder) {
        String design = folder.resolve("shop.yaml").toString();

        assertThat(Answer.to("import", REVIEW, "-o", design).err()).startsWith("Imported 4 cluster nodes, ").contains(design);
        assertThat(Answer.to("import", REVIEW, "-o", design).err()).startsWith("Nothing changed: ");
        Answer.to("fix", design, "QUO-22");
        assertThat(Answer.to("import", REVIEW, "-o", design).err()).startsWith("Updated " + design + ": 0 added, 1 changed, 0 removed.")
                .doesNotContain("stop -> ignore");
        Answer.to("fix", design, "QUO-22");
        assertThat(Answer.to("import", REVIEW, "-o", design, "--verbose").err()).contains("stop -> ignore");
    }

    @Test
    void noticesTakeAtMostThreeLines() {
        String input = """
                # comment
                systemctl start pcsd
                ./one
                ./two
                pcs resource create app ocf:shop:app
                pcs stonith create fence fence_xvm
                """;
        Answer brief = Answer.shown(Display.PLAIN, input, "check", "-", "--partly");
        assertThat(brief.out().lines().findFirst()).contains("Check incomplete: 0 errors, 0 warnings");
        assertThat((brief.out() + brief.err()).lines().skip(1).filter(line -> !line.isEmpty())).hasSize(3);
        assertThat(brief.out()).contains("1 more message about the input (line 4)");
        Answer verbose = Answer.shown(Display.PLAIN, input, "check", "-", "--partly", "--verbose");
        assertThat(verbose.out() + verbose.err()).contains("./one", "./two", "comment", "ocf:shop:app");
    }

    @Test
    void generalAdviceTakesOneLine() {
        String input = "pcs cluster setup shop n1 n2 n3\npcs resource create app Dummy\n";
        assertThat(Answer.shown(Display.PLAIN, input, "check", "-").out()).containsPattern("info NET-05: .*\n\n");
        assertThat(Answer.shown(Display.PLAIN, input, "check", "-", "--verbose").out()).containsPattern("info NET-05: .*\n  \\w");
    }
}
