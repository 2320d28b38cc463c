package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testfx.util.WaitForAsyncUtils;

/// A window that is opened for a file.
@ExtendWith(WindowExtension.class)
class StartingTest {

    @Test
    void itShowsTheNameThenTheDesignAndNoOtherPage(TestWindow window) throws Exception {
        Path file = Path.of("src/test/resources/fixed-designs/two-node-qdevice.yaml");
        Stage stage = WaitForAsyncUtils.waitForAsyncFx(10_000, () -> new Stage());
        DesignerWindow second = WaitForAsyncUtils.waitForAsyncFx(30_000, () -> {
            DesignerWindow started = window.startWith(stage, file);
            assertThat(stage.getTitle()).isEqualTo("Opening two-node-qdevice.yaml – Quorate");
            assertThat(stage.getScene().lookup("#opening")).isNotNull();
            assertThat(stage.getScene().lookup("#welcome")).isNull();
            assertThat(stage.getScene().lookup("#problems")).isNull();
            return started;
        });
        Frames.until(() -> stage.getTitle().startsWith("two-node-qdevice.yaml"));
        assertThat(stage.getScene().lookup("#opening")).isNull();
        assertThat(stage.getScene().lookup("#canvas")).isNotNull().as("has the keyboard").isSameAs(stage.getScene().getFocusOwner());
        Frames.after(second::leave);
    }

    @ParameterizedTest
    @ValueSource(strings = {"design.yaml", "hosts.csv", "lesson.yaml"})
    void cancellingShowsTheStartPage(String name, TestWindow window) throws Exception {
        Path file = Files.createFile(window.home().resolve(name));
        Stage stage = WaitForAsyncUtils.waitForAsyncFx(10_000, () -> new Stage());
        DesignerWindow second;
        try (AutoCloseable _ = window.pauseBackground()) {
            second = WaitForAsyncUtils.waitForAsyncFx(30_000, () -> window.startWith(stage, file));
            Frames.until(() -> stage.getScene().lookup("#status-cancel") != null);
            window.fire("#status-cancel");
        }
        Frames.until(() -> second.work().tasks().running().isEmpty());

        assertThat(stage.getScene().lookup("#welcome")).isNotNull();
        assertThat(stage.getTitle()).isEqualTo("Untitled – Quorate");
        assertThat(window.dialogs().asked()).isEmpty();
        Frames.after(second::leave);
    }

    @Test
    void aLessonThatCannotBeOpenedLeavesThePageAtTheStart(TestWindow window) throws Exception {
        Path lesson = Files.writeString(window.home().resolve("lesson.yaml"), "title: 1");
        Stage stage = WaitForAsyncUtils.waitForAsyncFx(10_000, () -> new Stage());
        DesignerWindow second = WaitForAsyncUtils.waitForAsyncFx(30_000, () -> window.startWith(stage, lesson));
        Frames.until(() -> stage.getScene().lookup("#welcome") != null);
        assertThat(window.dialogs().asked()).singleElement().asString().startsWith("This lesson cannot be opened.");
        assertThat(stage.getTitle()).isEqualTo("Untitled – Quorate");
        Frames.after(second::leave);
    }
}
