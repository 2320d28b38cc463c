package org.quorate.app.mode.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.ScrollPane;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.legibility.CutText;
import org.quorate.app.legibility.Fault;
import org.quorate.app.mode.whatif.timeline.TimelineBar;
import org.quorate.lesson.LessonFolder;
import org.quorate.lesson.Lessons;
import org.quorate.lesson.Question;
import org.quorate.lesson.Step;
import org.quorate.model.Design;
import org.quorate.model.edit.Edit;

/// At 1280x720, each step of a lesson shows what the learner needs, without scrolling.
@ExtendWith(WindowExtension.class)
class FairLessonsTest {

    /// The window takes too long to check its design.
    private static final String LARGEST = "12-144-nodes";

    private final TestWindow window;
    private final LessonRoom room;
    private double width;
    private double height;

    FairLessonsTest(TestWindow window) {
        this.window = window;
        room = new LessonRoom(window);
    }

    @BeforeEach
    void shrink() {
        width = window.stage().getWidth();
        height = window.stage().getHeight();
        resize(1280, 720);
    }

    @AfterEach
    void restore() {
        resize(width, height);
    }

    private void resize(double newWidth, double newHeight) {
        Frames.after(() -> {
            window.stage().setWidth(newWidth);
            window.stage().setHeight(newHeight);
        });
    }

    private static Stream<String> lessons() {
        return Lessons.all().stream().map(LessonFolder::name).filter(name -> !name.equals(LARGEST));
    }

    @ParameterizedTest
    @MethodSource("lessons")
    void eachStepIsInView(String name) throws Exception {
        LessonFolder folder = Lessons.named(name).orElseThrow();
        room.open(name);
        for (Step step : folder.lesson().steps()) {
            switch (step) {
                case Step.Read _ -> assertInView("#lesson-step", "#lesson-next");
                case Step.Ask ask -> answerWrongly(Question.of(ask.answer(), folder.lesson().played(ask, folder.start())));
                case Step.Solve _ -> {
                    assertInView("#lesson-step .lesson-heading", "#lesson-check");
                    window.fire("#lesson-check");
                    assertInView(".lesson-verdict", "#lesson-check");
                    assertThat(window.labels(".lesson-verdict")).singleElement().asString().startsWith("Not solved: ");
                }
            }
            if (!(step instanceof Step.Solve)) {
                window.fire("#lesson-next");
            }
        }
    }

    private void answerWrongly(Question question) throws Exception {
        assertInView("#lesson-step", "#lesson-answer", "#lesson-clues .label");
        List<String> wrong = question.form() == Question.Form.ORDER ? question.right().reversed()
                : question.choices().stream().filter(choice -> !question.right().contains(choice)).limit(1).toList();
        wrong.forEach(choice -> window.fire("#lesson-choice-" + (question.choices().indexOf(choice) + 1)));
        window.fire("#lesson-answer");
        assertInView("#lesson-step", ".lesson-wrong", "#lesson-answer", "#lesson-reveal");
        window.fire("#lesson-reveal");
        assertInView(".lesson-then", "#lesson-next");
    }

    @Test
    void theRepairPlaysTheFailureAgain() throws Exception {
        LessonFolder folder = Lessons.named("11").orElseThrow();
        room.open(folder.name());
        Stream.of("next", "next", "choice-2", "answer", "next", "choice-6", "answer", "next", "check")
                .forEach(button -> window.fire("#lesson-" + button));
        window.settle();
        window.fire("#lesson-play");
        window.settle();
        window.run(Command.WHAT_IF_MODE);
        Design solution = folder.solution();
        Bounds check = onScreen("#lesson-check");

        window.commit(Edit.of("Repair", design -> design.withTopology(solution.topology())));

        room.isSolved();
        TimelineBar timeline = window.lookup("#timeline").queryAs(TimelineBar.class);
        Frames.until(() -> timeline.hasSteps() && (timeline.isPlaying() || timeline.isAtEnd()));
        assertInView("#lesson-edit", "#lesson-following", "#lesson-step .lesson-heading");
        assertThat(onScreen("#lesson-following").intersects(check)).as("a late click on Check leaves the lesson").isFalse();
        assertThat(room.said()).anyMatch(text -> text.startsWith("Solved. If host remote1 fails, render is down for about"));
        window.fire("#timeline-last");
        assertThat(timeline.presentStep()).contains("render", "remote2");
        assertThat(window.actions().get(Command.SAVE_COPY).enabledProperty().get()).isTrue();

        window.fire("#lesson-edit");
        assertThat(window.lookup("#timeline").tryQuery()).isEmpty();
        assertThat(window.actions().get(Command.UNDO).enabledProperty().get()).isTrue();
        window.fire("#lesson-replay");
        assertInView("#timeline");
    }

    private Bounds onScreen(String query) {
        Node node = window.lookup(query).query();
        return node.localToScene(node.getLayoutBounds());
    }

    private void assertInView(String... queries) throws Exception {
        window.settle();
        Frames.pass();
        List<Fault> faults = new ArrayList<>();
        List<Node> parts = Stream.of("#lesson", "#lesson-clues", "#lesson-said", "#lesson-cover")
                .flatMap(part -> window.lookup(part).queryAll().stream()).toList();
        Frames.after(() -> parts.forEach(part -> faults.addAll(CutText.in(part))));
        assertThat(faults).isEmpty();
        for (String query : queries) {
            Set<Node> nodes = window.lookup(query).queryAll();
            assertThat(nodes).as(query).isNotEmpty();
            for (Node node : nodes) {
                Bounds bounds = node.localToScene(node.getLayoutBounds());
                Bounds visible = visibleAround(node);
                assertThat(bounds.getMinY()).as("top of %s %s", query, room.said()).isGreaterThan(visible.getMinY() - 1);
                assertThat(bounds.getMaxY()).as("bottom of %s %s", query, room.said()).isLessThan(visible.getMaxY() + 1);
                assertThat(bounds.getMaxX()).as("right edge of %s", query).isLessThan(visible.getMaxX() + 1);
            }
        }
    }

    private Bounds visibleAround(Node node) {
        for (Parent parent = node.getParent(); parent != null; parent = parent.getParent()) {
            if (parent instanceof ScrollPane) {
                return parent.localToScene(parent.getLayoutBounds());
            }
        }
        return window.stage().getScene().getRoot().getLayoutBounds();
    }
}
