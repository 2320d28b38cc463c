package org.quorate.simulate.whatif.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.FixedDesigns;
import org.quorate.simulate.whatif.Play;

class StepChangeTest {

    private static List<TimelineStep> timeline(String event) {
        return Play.on(FixedDesigns.named("three-node-remotes-guests")).then(event).timeline();
    }

    @Test
    void theLastStepNamesTheMovesAndNotWhereAServiceRanBefore() {
        List<TimelineStep> steps = timeline("host:node3");
        StepChange last = StepChange.shown(steps.getLast(), steps);

        assertThat(last.moves()).containsExactly("guest1: node3 → node1", "guest4: node3 → node2");
        assertThat(last.sentence()).isEqualTo("web-1 and mail-4 have restarted.");
        assertThat(steps.getLast().text()).as("the text of the command").contains("web-1 is running on guest1");
    }

    @Test
    void anEarlierStepNamesOnlyItsOwnMoves() {
        List<TimelineStep> steps = timeline("host:node3");

        assertThat(steps.subList(0, steps.size() - 1)).filteredOn(step -> !StepChange.shown(step, steps).moves().isEmpty())
                .extracting(TimelineStep::kind).containsExactly(TimelineStep.Kind.MACHINES);
    }

    @Test
    void aLiveMigrationIsAMoveAndAConnectionIsNone() {
        List<TimelineStep> steps = timeline("standby:node1");

        assertThat(StepChange.shown(steps.getLast(), steps).moves()).singleElement().asString().startsWith("guest2: node1 → ");
    }
}
