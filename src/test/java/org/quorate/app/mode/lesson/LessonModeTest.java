package org.quorate.app.mode.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.lesson.LessonFolder;
import org.quorate.lesson.Lessons;
import org.quorate.model.Element;

/// What may be seen and done during a lesson, and what is kept of it.
@ExtendWith(WindowExtension.class)
class LessonModeTest {

    private static boolean works(TestWindow window, Command command) {
        return window.actions().get(command).enabledProperty().get();
    }

    @Test
    void nothingIsSeenOfTheFutureBeforeTheAnswer(TestWindow window) throws Exception {
        LessonRoom room = new LessonRoom(window);
        room.open("08-the-rack-with-the-majority");
        window.fire("#lesson-next");
        window.settle();
        assertThat(window.lookup("#lesson-cover").tryQuery()).isPresent();
        assertThat(window.labels("#timeline-time")).containsExactly("0:00");
        window.fire("#timeline-last");
        assertThat(window.labels("#timeline-time")).containsExactly("0:00");
        assertThat(window.lookup("#problems").tryQuery()).isEmpty();
        assertThat(window.lookup("#status-quorum").query().getParent().isVisible()).isFalse();
        for (Command command : new Command[] {Command.WHAT_IF_MODE, Command.PANEL_QUORUM, Command.OVERLAY_FINDINGS, Command.OVERLAY_QUORUM,
                Command.OVERLAY_FENCING, Command.EXPORT, Command.COMPARE, Command.DELETE}) {
            assertThat(works(window, command)).as(command.id()).isFalse();
        }
        window.fire("#lesson-choice-1");
        window.fire("#lesson-answer");
        window.settle();
        assertThat(window.lookup("#lesson-cover").tryQuery()).isEmpty();
        assertThat(window.labels("#timeline-time")).doesNotContain("0:00");
    }

    @Test
    void leavingAsksAboutWhatIsCut(TestWindow window) throws Exception {
        LessonRoom room = new LessonRoom(window);
        room.open("05-two-nodes-two-triggers");
        List.of("next", "choice-1", "answer", "reveal", "next").forEach(button -> window.fire("#lesson-" + button));
        Element device = window.design().topology().fenceDevices().findFirst().orElseThrow();
        window.select(device.id());
        window.run(Command.CUT);
        window.dialogs().willAnswer("Cancel", "Restore");
        window.fire("#lesson-leave");
        assertThat(window.lookup("#lesson").tryQuery()).isPresent();
        window.fire("#lesson-leave");
        window.settle();
        assertThat(window.dialogs().asked()).hasSize(2).allMatch(question -> question.startsWith("Restore " + device.name()));
        room.open("05-two-nodes-two-triggers");
        assertThat(window.design().topology().find(device.id())).contains(device);
    }

    @Test
    void oneAnswerDoesNotShowTheNext(TestWindow window) throws Exception {
        new LessonRoom(window).open("11-no-vote-but-a-fence");
        window.fire("#lesson-next");
        window.fire("#lesson-next");
        window.fire("#lesson-choice-1");
        window.fire("#lesson-answer");
        window.fire("#lesson-reveal");
        window.settle();
        window.fire("#timeline-last");
        assertThat(window.labels("#lesson-cover .label")).containsExactly("Hidden until you answer a later question");
        assertThat(window.labels("#timeline .label")).noneMatch(text -> text.contains("fenced") || text.contains("blocked"));
        List<String> seen = window.labels("#timeline-time");
        assertThat(seen).doesNotContain("0:00");
        window.fire("#lesson-next");
        window.settle();
        assertThat(window.labels("#timeline-time")).as("what was shown stays").isEqualTo(seen);
        window.fire("#lesson-choice-6");
        window.fire("#lesson-answer");
        window.settle();
        assertThat(window.labels("#timeline .label")).anyMatch(text -> text.contains("cannot be fenced"));
    }

    @Test
    void aChosenNodeDoesNotTellWhetherItCanBeFenced(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.run(Command.OVERLAY_FENCING);
        new LessonRoom(window).open("04-the-service-that-waits");
        window.fire("#lesson-next");
        window.fire("#lesson-choice-1");
        window.settle();
        assertThat(window.selection().ids()).hasSize(1);
        assertThat(window.lookup("#canvas").queryAs(CanvasView.class).model().links().drawn())
                .noneMatch(link -> link.kind() == LinkKind.FENCING);
    }

    @Test
    void aLessonEndsWhatIf(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.run(Command.WHAT_IF_MODE);
        assertThat(window.actions().get(Command.WHAT_IF_MODE).onProperty().get()).isTrue();
        new LessonRoom(window).open("02-count-the-votes");
        assertThat(window.actions().get(Command.WHAT_IF_MODE).onProperty().get()).isFalse();
    }

    @Test
    void aFinishedStepUnfolds(TestWindow window) throws Exception {
        new LessonRoom(window).open("03-minute-by-minute");
        window.fire("#lesson-next");
        window.settle();
        double folded = window.lookup("#lesson-done-1").query().getLayoutBounds().getHeight();
        window.fire("#lesson-done-1");
        window.settle();
        assertThat(window.lookup("#lesson-done-1").query().getLayoutBounds().getHeight()).isGreaterThan(3 * folded);
    }

    @Test
    void findingsThatWouldSolveItStayAway(TestWindow window) throws Exception {
        LessonRoom room = new LessonRoom(window);
        room.open("08-the-rack-with-the-majority");
        for (int i = 0; i < 2; i++) {
            window.fire("#lesson-next");
            window.fire(i == 0 ? "#lesson-choice-1" : "#lesson-choice-3");
            window.fire("#lesson-answer");
        }
        window.fire("#lesson-next");
        window.settle();
        assertThat(window.lookup("#tab-problems").query().isVisible()).isFalse();
        assertThat(window.finds("DOM-01")).isFalse();
        assertThat(works(window, Command.WHAT_IF_MODE)).isTrue();
        assertThat(works(window, Command.NEXT_PROBLEM)).isFalse();
        window.run(Command.CHECK);
        window.settle();
        assertThat(room.said()).contains("Required: the fault in the starting design is fixed").noneMatch(text -> text.contains("DOM-01"));
        window.run(Command.NEW_EMPTY);
        window.settle();
        assertThat(window.dialogs().asked()).as("a lesson keeps itself").isEmpty();
        assertThat(window.lookup("#lesson").tryQuery()).isEmpty();
        assertThat(window.lookup("#tab-problems").query().isVisible()).isTrue();
    }

    @Test
    void mistakesInALessonAreToldWithTheirPlace(TestWindow window) throws Exception {
        Path folder = Files.createDirectories(window.home().resolve("mine"));
        LessonFolder first = Lessons.all().getFirst();
        for (Map.Entry<String, String> file : first.texts().entrySet()) {
            Files.writeString(folder.resolve(file.getKey()), file.getValue().replace("play: node1 crashes", "play: node1 craches"));
        }
        int line = Files.readString(folder.resolve("lesson.yaml")).split("play: node1 craches")[0].split("\n", -1).length;
        window.open(folder.resolve("lesson.yaml"));
        window.settle();
        assertThat(window.dialogs().asked()).singleElement().asString()
                .contains("This lesson cannot be opened.", "Line %d, column 11: The lesson has no scenario node1 craches.".formatted(line));
        assertThat(window.lookup("#lesson").tryQuery()).isEmpty();
    }

    @Test
    void itGoesOnWhereItWasLeft(TestWindow window) throws Exception {
        LessonRoom room = new LessonRoom(window);
        room.open("05-two-nodes-two-triggers");
        window.fire("#lesson-next");
        window.fire("#lesson-choice-1");
        window.fire("#lesson-answer");
        window.fire("#lesson-reveal");
        window.fire("#lesson-next");
        window.fire("#lesson-hint");
        Element web = window.design().topology().elements().stream().filter(each -> each.name().equals("web")).findFirst().orElseThrow();
        window.select(web.id());
        window.settle();
        assertThat(window.lookup(".canvas-lock").queryAll()).hasSize(1);
        assertThat(window.labels("#inspector-lock")).singleElement().asString().startsWith("Locked");
        window.run(Command.DELETE);
        window.settle();
        assertThat(room.said()).as("what is locked says so")
                .anyMatch(text -> text.startsWith("You must solve this lesson without changing service web"));
        window.fire("#lesson-leave");
        window.settle();
        assertThat(window.lookup("#inspector-lock").tryQuery()).isEmpty();
        assertThat(window.lookup("#welcome").tryQuery()).isPresent();
        room.open("05-two-nodes-two-triggers");
        assertThat(room.said()).contains(Lessons.named("5").orElseThrow().lesson().hints().getFirst());
        assertThat(window.design().topology().elements().contains(web.id())).isFalse();
        window.dialogs().willAnswer("Restart");
        window.fire("#lesson-restart");
        window.settle();
        assertThat(window.design().topology().elements().contains(web.id())).isTrue();
        assertThat(room.points()).isEqualTo("0 of 45");
    }
}
