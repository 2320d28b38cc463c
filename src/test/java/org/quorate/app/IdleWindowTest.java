package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.sun.javafx.tk.Toolkit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import org.assertj.core.util.introspection.FieldSupport;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.action.Command;
import org.quorate.app.shell.Panel;
import org.quorate.app.task.RunningTask;
import org.quorate.lesson.Lessons;

/// A window that waits for the user or for background work runs no animation and asks for no frame. Only a caret blinks.
@ExtendWith(WindowExtension.class)
class IdleWindowTest {

    /// The windows of other test classes may have left animations.
    private static List<Object> foreign = List.of();

    @BeforeAll
    static void noteForeignAnimations() {
        foreign = ScreenWalk.read(IdleWindowTest::running);
    }

    @Test
    void everyViewPanelAndModeComesToRest(TestWindow window) throws Exception {
        window.open(Designs.cluster().hosts(2).resource("app").design());
        window.select(Designs.id("node1"));
        for (Command view : List.of(Command.VIEW_CLUSTER, Command.VIEW_SERVICES, Command.VIEW_TABLE, Command.VIEW_GOALS,
                Command.VIEW_HARDWARE)) {
            window.run(view);
            assertRests(window, view.id());
        }
        Panels panels = window.parts().area().panels();
        for (List<Panel> dock : List.of(panels.side(), panels.lower(), panels.right())) {
            for (Panel panel : dock) {
                window.openPanel(panel.id());
                assertRests(window, panel.id());
            }
        }
        window.openPanel("inspector");
        TextField field = window.lookup("#inspector .text-field").queryAs(TextField.class);
        Frames.after(field::requestFocus);
        assertRests(window, "a focused field");
        window.fail("node1");
        window.run(Command.WHAT_IF_END);
        assertRests(window, "what-if");
        window.run(Command.WHAT_IF_MODE);
        for (Command mode : List.of(Command.COMPARE, Command.PRESENT)) {
            window.run(mode);
            assertRests(window, mode.id());
            window.run(mode);
        }
        Frames.after(() -> window.designer().files().openLesson(Lessons.all().getFirst()));
        Frames.until(() -> window.lookup("#lesson-leave").tryQuery().isPresent());
        assertRests(window, "a lesson");
        window.fire("#lesson-leave");
    }

    @Test
    void aSearchFieldWithoutTheFocusDoesNotBlink(TestWindow window) {
        window.beginWithSample(Designs.cluster().nodes(2).design());
        window.openPanel("outline");
        TextField search = window.lookup(".custom-text-field").queryAs(TextField.class);
        Frames.after(() -> search.appendText("host"));
        assertThat(search.lookup(".search-icon")).isNotNull();
        assertStill(window, "a moved caret");
        Frames.after(search::clear);
    }

    @Test
    void workIsShownWithoutAnAnimation(TestWindow window) throws Exception {
        try (AutoCloseable _ = window.pauseBackground()) {
            RunningTask task = ScreenWalk.read(() -> window.tasks().run("Counting", _ -> 1, _ -> {}, _ -> {}));
            assertStill(window, "work of unknown length");
            ProgressBar bar = window.lookup(".status-work .progress-bar").queryAs(ProgressBar.class);
            assertThat(window.labels(".status-work .label")).contains("Counting…");
            assertThat(bar.isVisible()).isFalse();

            Frames.after(() -> task.at(0.37));
            assertThat(bar.isVisible()).isTrue();
            assertThat(bar.getProgress()).isEqualTo(0.3);
            assertStill(window, "work of known length");
        }
    }

    private static void assertRests(TestWindow window, String screen) throws Exception {
        window.settle();
        assertStill(window, screen);
    }

    /// Timers that end by themselves, such as that of a notice, may run out first.
    private static void assertStill(TestWindow window, String screen) {
        Frames.pass();
        assertThatNoException().as(() -> "%s: %d animations".formatted(screen, ScreenWalk.read(IdleWindowTest::animations)))
                .isThrownBy(() -> Frames.until(() -> animations() <= carets(window) && !isFrameRequested()));
    }

    private static int carets(TestWindow window) {
        return window.stage().getScene().getFocusOwner() instanceof TextInputControl field && field.isFocused() ? 1 : 0;
    }

    private static long animations() {
        return running().stream().filter(animation -> !foreign.contains(animation)).count();
    }

    /// JavaFX has no public way to list them.
    private static List<Object> running() {
        Object timer = Toolkit.getToolkit().getPrimaryTimer();
        List<Object> running = new ArrayList<>();
        for (String kind : List.of("receivers", "animationTimers")) {
            running.addAll(Arrays.asList(field(timer, kind, Object[].class)).subList(0, field(timer, kind + "Length", Integer.class)));
        }
        return running;
    }

    private static boolean isFrameRequested() {
        Object request = field(Toolkit.getToolkit(), "nextPulseRequested", Object.class);
        return field(request, "isRunning", Boolean.class);
    }

    private static <T> T field(Object owner, String name, Class<T> type) {
        return FieldSupport.extraction().fieldValue(name, type, owner);
    }
}
