package org.quorate.simulate.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.FixedDesigns;
import org.quorate.analysis.Facts;
import org.quorate.app.TestWindow;
import org.quorate.model.Design;
import org.quorate.simulate.sweep.FailureList;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Play;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.timeline.TimelineStep;

class StepCaptionTest {

    private static final Design SMALL = FixedDesigns.named("three-node-remotes-guests");
    private static final Design REFERENCE = TestWindow.read(Path.of("samples/scale-out-16-64-64.yaml"));
    private static final Design SIXTY = TestWindow.read(Path.of("src/test/resources/cases/canvas/sixty-nodes.yaml"));
    /// Four lines at 17 pixels on a projector.
    private static final int LONGEST = 420;

    private static List<StepCaption> captions(Design design, String event) {
        return captions(Facts.of(design.topology()), Play.on(design).then(event));
    }

    private static List<StepCaption> captions(Facts facts, Outcome outcome) {
        List<StepCaption> captions = new ArrayList<>();
        List<TimelineStep> steps = outcome.timeline();
        int first = 0;
        for (int end = 1; end <= steps.size(); end++) {
            if (end == steps.size() || !StepCaption.areJoint(steps.get(end - 1), steps.get(end))) {
                captions.add(StepCaption.of(facts, outcome, steps.subList(first, end), end == steps.size()));
                first = end;
            }
        }
        return captions;
    }

    @Test
    void fewMovesAreNamedAtTheirStepAndInTheResult() {
        List<StepCaption> captions = captions(SMALL, "host:node3");

        assertThat(captions.getLast().text()).isEqualTo("guest1: node3 → node1 · guest4: node3 → node2 · web-1 and mail-4 have restarted.");
        assertThat(captions).filteredOn(caption -> !caption.moves().isEmpty()).hasSize(2);
    }

    @Test
    void aLiveMigrationIsAMoveAndAConnectionIsNone() {
        assertThat(captions(SMALL, "standby:node1").getLast().moves()).matches("guest2: node1 → node\\d");
    }

    @Test
    void manyMovesAreAPattern() {
        assertThat(captions(REFERENCE, "rack-b").getLast().moves()).isEqualTo("16 guests move from rack-b to the other 3 racks.");
        assertThat(captions(REFERENCE, "host:node05").getLast().moves()).isEqualTo("4 guests move from node05 to 4 nodes.");
    }

    @Test
    void simultaneousFencingsAreToldOnceWithTheirCauses() {
        assertThat(captions(REFERENCE, "rack-b")).extracting(StepCaption::sentence).hasSize(10).noneMatch(text -> text.contains(" more"))
                .containsSubsequence("Fencing of node05, node06, node07 and node08 fails with level 1 (the BMC of each node is down) "
                        + "and level 2 (pdu-b1, which fence-pdu-b1 depends on, is down).",
                        "node05, node06, node07 and node08 are assumed fenced after the watchdog timeout (level 3).",
                        "16 guests are fenced together with their hosts node05, node06, node07 and node08.");
    }

    @Test
    void remoteNodesThatCannotBeFencedAreToldTogether() {
        assertThat(captions(SIXTY, "rack2")).extracting(StepCaption::sentence).contains(
                "The connection monitor detects the loss of 8 nodes.",
                "Fencing of 11 nodes is queued behind head2, which cannot be fenced.",
                "11 resources stay blocked. For example, worker:11 stays blocked: r2n1 is not yet fenced and may still be running "
                        + "resources.");
    }

    @Test
    void aClassLearnsWhyAndHowNodesAreFenced() {
        assertThat(captions(SMALL, "host:remote1")).anyMatch(caption -> caption.purpose().contains("may still run its resources"));
        assertThat(captions(SMALL, "crash:guest2")).anyMatch(caption -> caption.purpose().contains("stops its VM or fences its host")
                && caption.sentence().equals("guest2 is fenced by stopping vm-guest2 on node1."));
    }

    @Test
    void everyCaptionOfASingleFailureFitsAndClaimsNoFencingThatFails() {
        List<String> faults = new ArrayList<>();
        for (Design design : List.of(SMALL, REFERENCE, SIXTY, FixedDesigns.named("stretched-two-site"))) {
            WhatIf engine = Play.engine(design);
            for (Event event : FailureList.of(engine.facts()).all(engine.running(), true)) {
                Outcome outcome = engine.play(List.of(List.of(event))).getFirst();
                boolean fencesNothing = outcome.fenced().stream().noneMatch(FencingOutcome::possible) && outcome.fencedGuests().isEmpty();
                for (StepCaption caption : captions(engine.facts(), outcome)) {
                    boolean claimsFencing = Stream.of(" are fenced ", "assumed fenced").anyMatch(caption.sentence()::contains);
                    if (caption.text().length() > LONGEST || (fencesNothing && claimsFencing)) {
                        faults.add(event + ": " + caption.text());
                    }
                }
            }
        }
        assertThat(faults).isEmpty();
    }
}
