package org.quorate.app.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javafx.beans.property.SimpleBooleanProperty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.analysis.Facts;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.task.Tasks;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Diagram;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Note;
import org.quorate.model.Pdu;
import org.quorate.model.Rack;
import org.quorate.model.Switch;
import org.quorate.model.edit.Edit;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.goal.GoalColumn;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.search.WeakDesigns;
import org.quorate.simulate.work.CountedWork;

/// Counts the predictions from an edit until the findings and the Goals view are complete.
@ExtendWith(WindowExtension.class)
class KeptPredictionsTest {

    private final Deque<Runnable> jobs = new ArrayDeque<>();
    private final DesignSession session = new DesignSession(Design.EMPTY, InstantSource.system());
    private final Checker checker = new Checker(RuleCatalogue.standard());
    private final Derived<Meaning, CheckResult> check = new Derived<>(session, _ -> session.meaning(),
            meaning -> checker.check(meaning.design(), meaning.facts()), jobs::add, Runnable::run, Duration.ZERO,
            new SimpleBooleanProperty(true));
    private final GoalTask task =
            new GoalTask(session, new Tasks(jobs::add, Runnable::run), check, _ -> checker, () -> false, each -> each);

    @Test
    void undoRedoADragANoteAndHardwareNamesCostNoPrediction() {
        assertThat(open(TestWindow.read(Path.of("samples/three-node-remotes-guests.yaml")))).isPositive();
        for (Class<? extends Element> type : List.of(Switch.class, Rack.class, Pdu.class)) {
            assertThat(predictions(() -> session.commit(rename(type)))).as(type.getSimpleName()).isZero();
        }
        assertThat(task.result().orElseThrow().overview().matrix().columns()).flatExtracting(GoalColumn::failures)
                .extracting(GoalFailure::name).contains("new-sw-1", "new-rack-a", "new-pdu-a1").doesNotContain("sw-1");
        assertThat(predictions(() -> session.commit(note("note")))).isZero();
        assertThat(predictions(() -> session.commit(Edit.of("Arrange", design -> design.withDiagram(Diagram.EMPTY))))).isZero();
        assertThat(predictions(session::undo)).isZero();
        assertThat(predictions(session::undo)).isZero();
        assertThat(predictions(session::redo)).isZero();
    }

    @Test
    void undoAndRedoOfAnOrdinaryEditCostNoPrediction() {
        open(WeakDesigns.read("scenario-fails"));
        assertThat(predictions(() -> session.commit(rename(Switch.class)))).isZero();
        assertThat(predictions(() -> session.commit(rename(ClusterNode.class)))).isPositive();
        assertThat(predictions(session::undo)).isZero();
        assertThat(predictions(session::redo)).isZero();
    }

    @Test
    void aRuleWithADateIsEvaluatedAgain() {
        open(WeakDesigns.read("gateway", "attribute: pingd, operation: lt, value: 1", "date: lt, end: '2020-01-01'"));
        assertThat(predictions(() -> session.commit(note("note")))).isPositive();
    }

    @Test
    void onlyTheLastFactsAreKept() {
        open(WeakDesigns.read("scenario-fails"));
        Facts first = session.facts();
        session.commit(note("note"));
        session.undo();
        assertThat(session.facts()).isSameAs(first);
        IntStream.range(0, RecentFacts.MOST).forEach(number -> session.commit(note("note" + number)));
        IntStream.range(0, RecentFacts.MOST).forEach(_ -> session.undo());
        assertThat(session.design().topology()).isSameAs(first.asWritten());
        assertThat(session.facts()).isNotSameAs(first);
    }

    private Edit rename(Class<? extends Element> type) {
        Element first = session.design().topology().all(type).findFirst().orElseThrow();
        return Edit.rename(first.id(), "new-" + first.name());
    }

    private static Edit note(String name) {
        return Edit.put("Add " + name, new Note(ElementId.of(name), name, "Ask the network team."));
    }

    private long open(Design design) {
        task.setShown(true);
        return predictions(() -> session.replace(design, Optional.empty(), Optional.empty()));
    }

    private long predictions(Runnable change) {
        long count = CountedWork.of(() -> {
            change.run();
            while (!jobs.isEmpty()) {
                jobs.pop().run();
            }
        }).predictions();
        assertThat(task.result().orElseThrow().hasAllKinds()).isTrue();
        return count;
    }
}
