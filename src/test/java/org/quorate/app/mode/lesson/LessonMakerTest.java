package org.quorate.app.mode.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.lesson.LessonFolder;
import org.quorate.lesson.Proof;
import org.quorate.model.Design;

/// A lesson that a trainer makes of a design that is right.
@ExtendWith(WindowExtension.class)
class LessonMakerTest {

    private static void write(TestWindow window, String field, String text) {
        Frames.after(() -> window.lookup("#" + field).queryAs(TextInputControl.class).setText(text));
    }

    @Test
    void breakTickWriteProve(TestWindow window) throws Exception {
        Design good = Designs.cluster().nodes(3).links(1).fenceEach().resource("web").design();
        Path own = window.open(good);
        String before = Files.readString(own);
        window.run(Command.MAKE_LESSON);
        window.fire("#lesson-compare");
        window.settle();
        assertThat(window.dialogs().asked()).singleElement().asString().startsWith("No goals found for the lesson.");
        window.select(good.topology().elements().stream().filter(each -> each.name().equals("fence-node3")).findFirst().orElseThrow().id());
        window.run(Command.DELETE);
        window.fire("#lesson-compare");
        window.settle();
        assertThat(window.lookup(".lesson-part .check-box").queryAll()).isNotEmpty();
        write(window, "lesson-title-text", "Who fences node3?");
        write(window, "lesson-seen", "Three nodes: one of them is special.");
        write(window, "lesson-task", "Make web come back, whatever fails.");
        write(window, "lesson-hint-text", "Look at the fencing matrix.");
        write(window, "lesson-remember", "Each node needs a fence device. Without one its services wait.");
        Frames.after(() -> window.lookup("#lesson-task").query().requestFocus());
        window.push(KeyCode.TAB);
        Frames.until(() -> "lesson-hint-text".equals(window.stage().getScene().getFocusOwner().getId()));
        Path folder = window.home().resolve("who-fences-node3");
        window.dialogs().willChoose(folder);
        window.fire("#lesson-save");
        window.settle();
        assertThat(window.labels("#make-lesson .strong")).contains("The lesson is verified.");
        assertThat(Proof.of(LessonFolder.read(folder)).isProven()).isTrue();
        assertThat(LessonFolder.read(folder).lesson().learn()).as("is read first").isEqualTo("Make web come back, whatever fails.");
        write(window, "lesson-hint-text", "Count the fence devices.");
        window.dialogs().willAnswer("Save again");
        window.fire("#lesson-save");
        window.settle();
        assertThat(LessonFolder.read(folder).lesson().hints()).containsExactly("Count the fence devices.");
        assertThat(own).content().as("the design that it was made of").isEqualTo(before);
        window.run(Command.NEW_EMPTY);
        assertThat(window.lookup("#make-lesson").tryQuery()).as("of another design").isEmpty();
        window.open(folder.resolve("lesson.yaml"));
        window.settle();
        assertThat(window.labels(".lesson-title")).containsExactly("Who fences node3?");
        assertThat(window.labels("#lesson-step .label")).contains("Three nodes: one of them is special.");
    }
}
