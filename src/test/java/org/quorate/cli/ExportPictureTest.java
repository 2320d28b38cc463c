package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.drawing.shape.Palette;
import org.quorate.drawing.shape.Token;

/// How `export` passes on what a picture is to look like.
class ExportPictureTest {

    private static final String SAMPLE = "src/test/resources/fixed-designs/three-node-remotes-guests.yaml";

    @Test
    void aLegendIsThereWhenItIsAskedFor() {
        assertThat(Answer.to("export", SAMPLE, "--format", "svg", "--overlay", "fencing").out())
                .doesNotContain("only if a condition holds");
        assertThat(Answer.to("export", SAMPLE, "--format", "svg", "--overlay", "fencing", "--legend").out())
                .contains("only if a condition holds");
    }

    @Test
    void theClusterViewGivesTheSamePictureEachTime() {
        String[] call = {"export", SAMPLE, "--format", "svg", "--view", "cluster"};

        assertThat(Answer.to(call).out()).contains(">Link 1<", ">guest1<", ">remote1<").isEqualTo(Answer.to(call).out());
    }

    @Test
    void theServicesViewIsDrawnWhenItIsAskedFor() {
        assertThat(Answer.to("export", SAMPLE, "--format", "svg", "--view", "services").out()).contains("vm-guest1", "<polyline")
                .doesNotContain("rack-a");
        assertThat(Answer.to("export", SAMPLE, "--format", "drawio", "--view", "services").code()).isEqualTo(2);
    }

    @Test
    void aSmallPictureHasLessInIt() {
        assertThat(Answer.to("export", SAMPLE, "--format", "svg").out()).contains("10.0.0.102");
        assertThat(Answer.to("export", SAMPLE, "--format", "svg", "--scale", "0.4").out()).contains("node1").doesNotContain("10.0.0.102");
    }

    @Test
    void aScaleThatIsNoneIsRefused() {
        Answer answer = Answer.to("export", SAMPLE, "--format", "png", "--scale", "0");
        assertThat(answer.code()).isEqualTo(2);
        assertThat(answer.err()).contains("must be greater than 0 and at most 100, but is 0.0");
    }

    @Test
    void drawioTakesSelectionOverlayColoursAndLegend() {
        String text =
                Answer.to("export", SAMPLE, "--format", "drawio", "--overlay", "power", "--theme", "dark", "--legend", "--select", "rack-a")
                        .out();

        assertThat(text).contains("\"q-node1\"", "value=\"Power\" visible=\"1\"", "value=\"feed A\"", Palette.DARK.color(Token.INK).hex())
                .doesNotContain("\"q-node2\"", "\"q-hall-1\"");
    }

    @Test
    void everyTextKeepsItsWidthWithoutTheFont() {
        assertThat(Answer.to("export", SAMPLE, "--format", "svg", "--legend").out().lines().filter(line -> line.startsWith("<text ")))
                .isNotEmpty().allMatch(line -> line.contains(" textLength="));
    }

    @Test
    void theGoalsViewIsDrawnInEachPictureFormat(@TempDir Path folder) {
        String design = "src/test/resources/paths/san-one-switch.yaml";
        assertThat(Answer.to("export", design, "--format", "svg", "--view", "goals").out())
                .contains(">shop<", ">Stops<", ">sw-san<", ">Cluster nodes<", ">3 votes, 2 required<", ">Kept<", ">Level 1<", ">BMC<");
        for (String format : List.of("png", "pdf")) {
            Path file = folder.resolve("goals." + format);
            assertThat(Answer.to("export", design, "--format", format, "--view", "goals", "-o", file.toString()).code()).isZero();
            assertThat(file).isNotEmptyFile();
        }
        assertThat(Answer.to("export", design, "--format", "svg", "--view", "goals", "--select", "shop").code()).isEqualTo(2);
    }

    @Test
    void theGoalsViewCallsVotesAssumedWithoutCorosyncConf() {
        assertThat(Answer.to("export", "src/test/resources/workloads/postgresql-paf.crm", "--format", "svg", "--view", "goals").out())
                .contains(">assumed: no corosync.conf<");
    }

    @Test
    void aSlideHasItsOwnSizeInEveryView() {
        for (String view : List.of("hardware", "cluster", "services", "goals")) {
            assertThat(Answer.to("export", SAMPLE, "--format", "svg", "--view", view, "--slide").out())
                    .contains("width=\"1920\" height=\"1080\"");
        }
        assertThat(Answer.to("export", SAMPLE, "--format", "drawio", "--slide").code()).isEqualTo(2);
        assertThat(Answer.to("export", SAMPLE, "--format", "png", "--slide", "--scale", "0.5").code()).isEqualTo(2);
    }
}
