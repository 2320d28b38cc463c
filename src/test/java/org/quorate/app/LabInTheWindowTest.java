package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import javafx.application.Platform;
import javafx.stage.Stage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.analysis.Facts;
import org.quorate.app.action.Command;
import org.quorate.app.mode.whatif.lab.LabOffer;
import org.quorate.app.mode.whatif.lab.LabSource;
import org.quorate.app.view.canvas.state.Probe;
import org.quorate.lab.LabPlan;
import org.quorate.lab.LabState;
import org.quorate.lab.Unavailable;
import org.quorate.lab.compare.LabComparison;
import org.quorate.lab.compare.RecordedStates;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.playback.Snapshot;

@ExtendWith(WindowExtension.class)
class LabInTheWindowTest {

    private static final class Replay implements LabSource {

        private final RecordedStates recorded;
        private final List<Event> applied = new CopyOnWriteArrayList<>();
        private volatile int seconds = 20;
        private volatile boolean isKilled;
        private volatile boolean isClosed;

        Replay(Facts facts) {
            recorded = new RecordedStates(facts);
        }

        @Override
        public LabComparison comparison() {
            return recorded.comparison();
        }

        @Override
        public LabState state() throws IOException {
            if (isKilled) {
                throw new IOException("killed");
            }
            return applied.isEmpty() ? recorded.started("node2") : recorded.afterSeconds(seconds);
        }

        @Override
        public void apply(List<Event> events) {
            applied.addAll(events);
        }

        @Override
        public void close() {
            isClosed = !Platform.isFxApplicationThread();
        }
    }

    private TestWindow window;
    private LabPlan plan;
    private Replay lab;

    @BeforeEach
    void open(TestWindow shown) throws Exception {
        window = shown;
        window.open(TestWindow.read(RecordedStates.DESIGN));
        window.run(Command.WHAT_IF_MODE);
        plan = LabPlan.of(window.design());
        lab = new Replay(plan.facts());
    }

    @Test
    void theViewsFollowTheLabUntilWhatIfEnds() throws Exception {
        start(List.of(), (_, _) -> lab);
        Frames.until(() -> step().isPresent());
        window.fail("rack-b");
        Frames.until(() -> step().orElseThrow().targets().size() == 1);
        window.fail("rack-a");
        lab.seconds = 225;
        Frames.until(() -> step().orElseThrow().isSettled());

        assertThat(step().orElseThrow().outcome().placement()).containsEntry("db1", Optional.empty());
        assertThat(window.labels("#timeline-words")).singleElement().asString().contains("db1");
        assertThat(window.lookup("#lab-observed").queryListView().getItems()).hasSameSizeAs(lab.state().observations());
        assertThat(window.lookup("#lab-predicted").queryListView().getItems())
                .hasSameSizeAs(lab.comparison().predict(lab.applied).timeline());
        assertThat(window.lookup("#consequences").tryQuery()).isEmpty();

        window.fail("rack-b");
        Frames.until(() -> lab.applied.size() == 2);
        assertThat(lab.applied).containsExactly(new Event.Fail(lab.recorded.rack()), new Event.Return(lab.recorded.rack()));
        window.run(Command.WHAT_IF_MODE);
        Frames.until(() -> lab.isClosed);
    }

    @Test
    void simulatedEventsAreRepeatedAndAFailureReturnsToThePrediction() throws Exception {
        start(List.of(List.of(new Event.Fail(lab.recorded.rack()))), (_, _) -> lab);
        Frames.until(() -> lab.applied.size() == 1);
        lab.isKilled = true;

        Frames.until(() -> lab.isClosed && step().isEmpty() && window.dialogs().asked().getLast().endsWith("killed"));
        assertThat(window.lookup("#what-if-bar").tryQuery()).isPresent();
    }

    @Test
    void theBootCanBeCancelled() throws Exception {
        start(List.of(), (_, progress) -> {
            progress.accept("booting");
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException _) {
                lab.close();
            }
            throw new InterruptedIOException();
        });
        Frames.until(() -> window.labels("#lab-hint").contains("booting"));
        window.fire("#lab-stop");

        Frames.until(() -> lab.isClosed);
        assertThat(window.dialogs().asked()).singleElement().asString().contains(plan.cost().text());
    }

    @Test
    void anotherDesignEndsTheLab() throws Exception {
        start(List.of(), (_, _) -> lab);
        window.open(TestWindow.threeNodes());

        Frames.until(() -> lab.isClosed);
    }

    @Test
    void closingOneOfTwoWindowsEndsItsLab() throws Exception {
        window.dialogs().willAgree();
        window.interact(() -> {
            DesignerWindow second = window.another(new Stage(), (_, _) -> window.dialogs());
            second.show();
            TestWindow.load(second.work().session(), plan.design());
            second.parts().area().frame().showRegions();
            second.parts().modes().whatIf().openStatus();
            second.parts().modes().whatIf().startLab(LabOffer.of(plan, Optional.empty(), List.of()), (_, _) -> lab);
            second.leave();
        });

        Frames.until(() -> lab.isClosed);
    }

    @Test
    void theButtonTellsTheCostOrTheObstacleFirst() throws Exception {
        window.fire("#what-if-lab");
        Frames.until(() -> !window.dialogs().asked().isEmpty());
        assertThat(window.dialogs().asked().getLast()).contains(plan.unavailable().map(Unavailable::text).orElse(plan.cost().text()));
        assertThat(window.lookup("#lab-bar").tryQuery()).isEmpty();

        window.dialogs().willAgree();
        Unavailable root = new Unavailable(Unavailable.Cause.ROOT, List.of(), "root");
        assertThat(LabOffer.of(plan, Optional.of(root), List.of()).confirm(window.dialogs())).isFalse();
        assertThat(LabOffer.of(plan, Optional.empty(), List.of(List.of(new Event.StopFails("fence-node1")))).steps()).isEmpty();
    }

    private void start(List<List<Event>> simulated, LabSource.Starter starter) {
        window.dialogs().willAgree();
        window.interact(() -> window.parts().modes().whatIf().startLab(LabOffer.of(plan, Optional.empty(), simulated), starter));
    }

    private Optional<Snapshot> step() {
        return window.parts().area().canvas().model().probe().flatMap(Probe::step);
    }
}
