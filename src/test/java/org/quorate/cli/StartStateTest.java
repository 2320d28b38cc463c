package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.analysis.Facts;
import org.quorate.export.ExportOptions;
import org.quorate.export.svg.SvgExporter;
import org.quorate.finding.Finding;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.report.ReportText;
import org.quorate.report.Review;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.Placement;
import org.quorate.simulate.Status;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.placement.Engine;

/// A fresh start puts web on node1; the status has it on node3.
class StartStateTest {

    private static final String RUNNING = "src/test/resources/cases/status-running.xml";
    private static final String DEGRADED = "src/test/resources/cases/status-now.xml";

    @ParameterizedTest
    @ValueSource(strings = {"simulate", "sweep"})
    void aPredictionNamesItsStateIfTheInputHasAStatus(String command) {
        assertThat(Answer.to(command, RUNNING, "--format", "json").out()).containsPattern("startState\\W+fresh");
        assertThat(Answer.to(command, RUNNING, "--format", "json", "--now").out()).containsPattern("startState\\W+imported");
        assertThat(Answer.to(command, RUNNING).out()).contains("fresh start");
        assertThat(Answer.to(command, "src/test/resources/fixed-designs/three-node-remotes-guests.yaml", "--format", "json").out())
                .doesNotContain("startState");
    }

    @Test
    void anExportNamesTheStateThatItUsed() {
        assertThat(Answer.to("export", RUNNING, "--format", "svg").err()).contains("fresh start");
        assertThat(Answer.to("export", RUNNING, "--format", "report").err()).contains("imported status").doesNotContain("fresh start");
        assertThat(Answer.to("export", DEGRADED, "--format", "report").err()).contains("fresh start");
    }

    @Test
    void aDegradedStatusIsTheStateOfPicturesAndPredictionsButNotOfFindings() throws IOException, UnusableFileException {
        List<NamedText> files = List.of(new NamedText("cib.xml", Files.readString(Path.of(DEGRADED))));
        Design design = Importer.read(files, false).design();
        Checker checker = new Checker(RuleCatalogue.standard());
        Review review = Review.of(design, "", Status.of(Importer.status(files)), checker);
        Facts found = review.found().orElseThrow();
        WhatIf whatIf = WhatIf.of(found, Engine.BUILT_IN);

        assertThat(whatIf.running().down()).containsExactly("n3");
        assertThat(Placement.estimate(found).nodes()).isNotEmpty().allSatisfy(
                (instance, node) -> assertThat(node).isEqualTo(Optional.ofNullable(whatIf.running().placement().get(instance))));
        assertThat(new SvgExporter().export(design, found, ExportOptions.DEFAULT).text()).contains(">offline<");
        assertThat(ReportText.bytes(review, Path.of("report.html"))).asString().contains("As found: ", "n3 is ");
        assertThat(review.result().findings()).extracting(Finding::id)
                .isEqualTo(checker.check(design).findings().stream().map(Finding::id).toList());
    }

    @Test
    void bothSidesOfAComparisonBeginWithTheStatus(@TempDir Path folder) throws IOException {
        Answer answer = Answer.to("diff", RUNNING, unmanaged(folder));
        assertThat(answer.out()).contains("web stays stopped");
    }

    private static String unmanaged(Path folder) throws IOException {
        String meta = "<meta_attributes id='m'><nvpair id='m1' name='is-managed' value='false'/></meta_attributes>";
        String cib = Files.readString(Path.of(RUNNING)).replaceFirst("<primitive[^>]* id=\"web\"[^>]*>", "$0" + meta);
        return Files.writeString(folder.resolve("unmanaged.xml"), cib).toString();
    }

    @Test
    void theReportNamesAFreshStartThatReplacesTheStatus(@TempDir Path folder) throws IOException {
        assertThat(Answer.to("export", unmanaged(folder), "--format", "report").out())
                .contains("<h2>Diagram <span class=\"state\">All nodes up<");
    }
}
