package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.RuntimeCases.DRBD_CONSTRAINT;
import static org.quorate.RuntimeCases.path;
import static org.quorate.RuntimeCases.text;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.RuntimeCases;
import org.quorate.analysis.Facts;
import org.quorate.designfile.DesignFile;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.simulate.Placement;
import org.quorate.simulate.StartState;
import org.quorate.simulate.Status;

/// The commands leave what agents write to the cluster.
class RuntimeValuesTest {

    @TempDir
    private Path folder;

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private static void assertSame(String one, String other) {
        for (Answer answer : List.of(Answer.to("diff", one, other), Answer.to("diff", other, one))) {
            assertThat(answer.code()).as(answer.out() + answer.err()).isZero();
        }
    }

    private String laterState(String cib) throws IOException {
        return file("later.xml", RuntimeCases.withoutLocations(text(cib)).replace("\"1001\"", "\"-1000\""));
    }

    @ParameterizedTest
    @CsvSource({"paf, paf-running.xml", "drbd, drbd-fenced.xml"})
    void neitherTheClustersValuesNorOutdatedCopiesAreDrift(String name, String cib) throws IOException {
        assertSame(path(cib), path(name + ".yaml"));
        assertSame(laterState(cib), path(name + "-copied.yaml"));
        assertSame(laterState(cib), path(cib));
    }

    @ParameterizedTest
    @CsvSource({"paf-copied.yaml, paf-running.xml, master-pgsqld", "drbd-copied.yaml, drbd-fenced.xml, drbd-fence-by"})
    void anImportAddsNoCopyAndChangesNone(String copied, String cib, String value) throws IOException {
        Answer fresh = Answer.to("import", path(cib), "-o", "-");
        assertThat(fresh.out()).contains("resources:").doesNotContain(value);
        assertThat(fresh.err()).contains(value);

        String design = file("design.yaml", text(copied));
        assertThat(Answer.to("import", laterState(cib), "-o", design).code()).isZero();
        assertThat(Path.of(design)).hasContent(text(copied));
        assertThat(CheckAnswer.to(design).rules()).contains("OPS-17");
        assertThat(CheckAnswer.to(path(cib)).rules()).doesNotContain("OPS-17");
    }

    @Test
    void anImportKeepsTheRecordedPrimary() throws IOException {
        String cib = file("cib.xml", text("paf-running.xml").replace("\"1001\"", "\"980\"").replace("\"990\"", "\"1001\""));

        assertThat(Answer.to("import", cib, "-o", "-").out()).contains("{node: pg3, primary: true}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cib", "crmsh", "ansible", "pcs", "pcs --style plain", "pcs --build cib"})
    void noExportContainsACopy(String format) {
        Map.of("paf-copied.yaml", "master-pgsqld", "drbd-copied.yaml", DRBD_CONSTRAINT).forEach((design, value) -> {
            Answer answer = Answer.to(("export " + path(design) + " --format " + format).split(" ", -1));

            assertThat(answer.out().lines().filter(line -> !line.startsWith("#"))).isNotEmpty().noneMatch(line -> line.contains(value));
            assertThat(answer.err()).contains("not exported: " + value);
            assertThat(answer.err().contains("cannot keep")).isEqualTo(answer.out().contains("cannot keep"))
                    .isEqualTo(!format.startsWith("pcs"));
        });
    }

    @Test
    void aFragmentIsCautionedOnlyAboutTheStateOfItsOwnResources() {
        assertThat(Answer.to("export", path("paf.yaml"), "--format", "cib", "--select", "pgsqld").err()).contains("cannot keep");
        assertThat(Answer.to("export", path("paf.yaml"), "--format", "cib", "--select", "pg-ip").out()).contains("<primitive")
                .doesNotContain("cannot keep");
    }

    @Test
    void anInitialValueIsDriftOnlyIfTheClusterLacksIt() throws IOException {
        String cib = file("cib.xml", RuntimeCases.azure("-1000000"));
        String design = file("design.yaml", Answer.to("import", cib, "-o", "-").out());
        String lacking = file("lacking.xml", RuntimeCases.azure("0").replaceFirst("<nvpair id=\"h1\"[^>]*>", ""));

        assertThat(Path.of(design)).content().doesNotContain("-1000000", "azName", "hostName");
        assertSame(cib, design);
        assertThat(Answer.to("diff", lacking, design).out()).contains("+ #health-azure: 0");
        assertThat(Answer.to("diff", design, lacking).code()).isOne();
        assertThat(CheckAnswer.to(cib).rules()).doesNotContain("OPS-02");
    }

    @Test
    void predictionsSeeAnAnnouncedMaintenance() throws UnusableFileException {
        Design design = Importer.read(List.of(new NamedText("cib.xml", RuntimeCases.azure("-1000000"))), false).design();

        assertThat(Placement.estimate(Facts.of(design.topology())).node("web")).contains("n2");
    }

    @Test
    void aDesignWithTheClustersStatusSeesTheFencingConstraint() throws IOException, UnusableFileException {
        assertThat(promotesNfs2("drbd.yaml", text("drbd-fenced.xml"))).isFalse();
        assertThat(promotesNfs2("drbd-copied.yaml", RuntimeCases.withoutLocations(text("drbd-fenced.xml")))).isTrue();
    }

    private static boolean promotesNfs2(String name, String cib) throws IOException, UnusableFileException {
        Design design = DesignFile.read(Path.of(path(name))).design();
        Facts facts = Facts.of(design.topology(), Status.of(Importer.status(List.of(new NamedText("cib.xml", cib)))));
        return StartState.of(facts).startup().state().isPromoted("drbd:0", "nfs2");
    }

    @Test
    void theStandbyWithTheBestRecordedScoreTakesOver() throws IOException {
        String cib = file("cib.xml", text("paf-running.xml").replace("value=\"1000\"", "value=\"980\""));

        assertThat(SimulateAnswer.to(cib, "--now", "--fail", "pg1").node("pg-ip")).isEqualTo("pg3");
    }

    @Test
    void aHandlerWithAnotherPrefixIsRecognisedByItsRule() throws IOException {
        String cib = text("drbd-fenced.xml").replace("drbd-fence-by-handler", "site");

        assertSame(file("cib.xml", cib), path("drbd.yaml"));
        assertThat(CheckAnswer.to(file("cib.xml", cib)).rules()).contains("OPS-08");
        assertThat(Answer.to("diff", file("manual.xml", cib.replace("site-nfs-rule", "mine")), path("drbd.yaml")).code()).isOne();
    }
}
