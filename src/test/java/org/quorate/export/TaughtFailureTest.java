package org.quorate.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.CabledDesigns;
import org.quorate.designfile.DesignFile;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Shape;
import org.quorate.layout.Rect;
import org.quorate.model.Design;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.simulate.whatif.timeline.TimelineStep;
import org.quorate.simulate.whatif.timeline.TimelineStep.Kind;

/// The reference deployment and a failure of one of its hosts, on a projector of 1280 by 720 pixels.
class TaughtFailureTest {

    private static final PictureArea PROJECTOR = new PictureArea(new Rect(8, 8, 1264, 568), 12, true);

    private final Design design;
    private final Facts facts;
    private final Outcome outcome;

    TaughtFailureTest() throws Exception {
        design = DesignFile.read(Path.of("samples/scale-out-16-64-64.yaml")).design();
        Snapshot end = CabledDesigns.after(design, "host:node07");
        facts = end.facts();
        outcome = end.outcome();
    }

    private TimelineStep step(Kind kind) {
        return outcome.timeline().stream().filter(step -> step.kind() == kind).findFirst().orElseThrow();
    }

    private List<Group> picture(Kind kind) {
        Snapshot now = Snapshot.of(facts, List.of(outcome), step(kind).typical());
        return new HardwarePicture(Optional.of(now)).fit(design, facts, ExportOptions.DEFAULT, PROJECTOR).groups();
    }

    private static List<String> texts(List<Group> groups) {
        return groups.stream().flatMap(group -> group.shapes().stream()).filter(Shape.Text.class::isInstance)
                .map(shape -> ((Shape.Text) shape).text()).toList();
    }

    @Test
    void theServicesOfTheAffectedHostsAreNamed() {
        assertThat(texts(picture(Kind.SERVICES))).contains("web07", "web23", "db39", "db55", "web08", "web24");
    }

    @Test
    void eachStepOfTheRecoveryShowsItsOwnState() {
        assertThat(picture(Kind.FENCING)).extracting(Group::name).noneMatch(name -> name.endsWith(" moves"));
        assertThat(picture(Kind.MACHINES)).extracting(Group::name).contains("vm-guest07 moves").anyMatch(name -> name.endsWith("starting"));
        assertThat(picture(Kind.CONNECTION)).extracting(Group::name).anyMatch(name -> name.endsWith("web07 waiting"));
        assertThat(texts(picture(Kind.CONNECTION))).contains("guest07").doesNotContain("web07");
    }

    @Test
    void theOverviewHasOneArrayAndNoCountThatLooksLikeAVote() {
        List<String> texts = texts(HardwarePicture.NORMAL.fit(design, facts, ExportOptions.DEFAULT, PROJECTOR).groups());
        assertThat(texts).containsOnlyOnce("san-1").contains("guest01", "guest64").doesNotContain("+1");
    }

    @Test
    void theVotesNameTheQuorumDevice() {
        assertThat(step(Kind.QUORUM).text()).endsWith("keep quorum (16 of 17 votes including 1 from the quorum device, 9 required).");
    }

    @Test
    void theLegendHasTheSignsOfItsZoom() {
        assertThat(legend(0.4)).contains("cluster node", "guest node").doesNotContain("votes", "fencing is limited");
        assertThat(legend(1)).contains("guest node", "web server").doesNotContain("votes");
    }

    private List<String> legend(double scale) {
        ExportOptions options = ExportOptions.DEFAULT.withLook(ExportOptions.Look.PRINT.withLegend(true).withScale(scale));
        return texts(List.of(HardwarePicture.NORMAL.draw(design, facts, options).list().groups().getLast()));
    }
}
