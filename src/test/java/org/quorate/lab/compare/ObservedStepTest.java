package org.quorate.lab.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.designfile.DesignText;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.state.Standings;
import org.quorate.drawing.state.StandingsReading;
import org.quorate.lab.LabState;
import org.quorate.lab.Observation;
import org.quorate.layout.Arrangement;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.simulate.Placement;
import org.quorate.simulate.explain.RootCauses;
import org.quorate.simulate.quorum.PartitionVotes;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.playback.FencingProgress;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.simulate.whatif.playback.Snapshot.Progress;
import org.quorate.simulate.whatif.timeline.Downtime;

class ObservedStepTest {

    private final Design design;
    private final Facts facts;
    private final RecordedStates recorded;

    ObservedStepTest() throws Exception {
        design = DesignText.parse("design", Files.readString(RecordedStates.DESIGN)).design();
        facts = Facts.of(design.topology());
        recorded = new RecordedStates(facts);
    }

    @Test
    void votesChangeWhenCorosyncReportsIt() {
        assertThat(at(1).votes().partitions()).extracting(PartitionVotes::votes).containsExactly(3);
        assertThat(at(9).votes().partitions()).extracting(PartitionVotes::votes).containsExactly(2);
    }

    @Test
    void fencingShowsOnlyWhatHasHappened() {
        assertThat(at(1).targets()).isEmpty();
        assertThat(FencingProgress.of(at(20), at(20).targets().getFirst()))
                .isEqualTo(new FencingProgress(List.of(List.of("fence-node2")), Optional.empty()));
        assertThat(at(110).targets()).extracting(Snapshot.Target::progress).containsExactly(Progress.WAITING);
        assertThat(at(130).targets()).extracting(Snapshot.Target::at).containsExactly(121_000L);
    }

    @Test
    void aPredictedRecoveryIsNotShown() {
        assertThat(database(at(200))).extracting(Snapshot.Run::progress).containsExactly(Progress.WAITING);
        assertThat(database(at(225))).extracting(run -> run.fate().turn()).containsExactly(Turn.LOST);
        assertThat(at(225).outcome().downtimes()).isEmpty();
        assertThat(RootCauses.at(at(225)).all()).isEmpty();
    }

    @Test
    void aRecoveryHasItsObservedDowntime() {
        Snapshot starting = recovering(Observation.Kind.STARTING);
        Snapshot running = recovering(Observation.Kind.STARTED, "node1");

        assertThat(database(starting)).extracting(Snapshot.Run::progress).containsExactly(Progress.STARTING);
        assertThat(database(running)).extracting(run -> run.fate().turn()).containsExactly(Turn.MOVED);
        assertThat(running.outcome().downtimes()).isEqualTo(Map.of("db1", new Downtime(200_000, 200_000)));
    }

    @Test
    void aResourceThatRunsTwiceIsListedTwice() {
        assertThat(database(recovering(Observation.Kind.STARTED, "node1", "node2"))).extracting(run -> run.place().orElseThrow())
                .containsExactly("node2", "node1");
    }

    @Test
    void anotherInitialPlacementIsDrawn() {
        Arrangement drawn = Scene.of(design, facts, Placement.estimate(facts)).arrangement();
        ElementId host = facts.nodes().find("node1").orElseThrow().machine().orElseThrow();

        assertThat(StandingsReading.at(drawn, start("node1")).arrivals()).containsOnlyKeys(drawn.show(host).orElseThrow().id());
        assertThat(StandingsReading.at(drawn, start("node2"))).isEqualTo(Standings.NONE);
    }

    private Snapshot recovering(Observation.Kind kind, String... nodes) {
        LabState state = recorded.afterSeconds(200);
        return after(new LabState(state.millis(), false, state.outage(), state.partitions(), state.nodes(),
                Stream.of(nodes).map(node -> new LabState.Instance("db1", node, false)).toList(), state.fenced(),
                Stream.concat(state.observations().stream(), Stream.of(new Observation(state.millis(), kind, "node1", "db1"))).toList(),
                List.of(), 0));
    }

    private static List<Snapshot.Run> database(Snapshot snapshot) {
        return snapshot.runs().stream().filter(run -> run.fate().resource().equals("db1")).toList();
    }

    private Snapshot start(String node) {
        return new ObservedStep(facts, List.of(), recorded.comparison().start().predicted(), recorded.started(node)).snapshot();
    }

    private Snapshot at(int seconds) {
        return after(recorded.afterSeconds(seconds));
    }

    private Snapshot after(LabState state) {
        return new ObservedStep(facts, List.of(start("node2").outcome()),
                recorded.comparison().predict(List.of(new Event.Fail(recorded.rack()))), state).snapshot();
    }
}
