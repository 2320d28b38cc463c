package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import javafx.event.Event;
import javafx.scene.layout.Region;
import javafx.stage.Stage;
import javafx.stage.Window;
import javafx.stage.WindowEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.ProofSize;
import org.quorate.app.action.Command;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.dialog.WindowDialogs;
import org.quorate.app.document.DesignSession;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.model.Design;
import org.testfx.util.WaitForAsyncUtils;

/// Whatever is clicked, dragged and typed, the window throws no exception and does not hang. Undo and redo restore the design, and
/// each intermediate design can be opened again.
@ExtendWith(WindowExtension.class)
class RandomInputTest {

    private static final List<String> FILES = List.of("two-node-qdevice.yaml", "three-node-remotes-guests.yaml", "stretched-two-site.yaml",
            "scale-out-16-64-64.yaml", "review-me/cib.xml", "review-me/corosync.conf");

    @Test
    @Tag("xvfb")
    void twentySecondsOfItDisturbNothing(TestWindow window) throws Exception {
        play(window, 11, Duration.ofSeconds(20));
    }

    @Test
    @Tag("full")
    void tenMinutesOfItDisturbNothing(TestWindow window) throws Exception {
        play(window, 12, Duration.ofSeconds(ProofSize.CURRENT.of(600)));
    }

    private static void play(TestWindow window, long seed, Duration duration) throws Exception {
        Random random = new Random(seed);
        List<Path> files = copies(window.home().resolve("files"));
        Stage stage = WaitForAsyncUtils.waitForAsyncFx(10_000, () -> new Stage());
        DesignerWindow played = WaitForAsyncUtils.waitForAsyncFx(60_000, () -> {
            // closing it would end the test
            stage.addEventFilter(WindowEvent.WINDOW_CLOSE_REQUEST, Event::consume);
            return window.startWith(stage, files.get(1),
                    (owner, themes) -> new RandomFiles(new WindowDialogs(owner, themes), files, random));
        });
        Frames.after(window.stage()::hide);
        DesignSession session = played.work().session();
        Frames.until(() -> session.design().topology().elements().size() > 0);
        RandomInput input = WaitForAsyncUtils.waitForAsyncFx(10_000, () -> new RandomInput(random, stage, played.work().actions()));
        Frames.after(() -> tellWith(input));
        List<Design> designs = new CopyOnWriteArrayList<>();
        Frames.after(() -> session.listen((_, after) -> designs.add(after)));
        List<Command> views = List.of(Command.VIEW_HARDWARE, Command.VIEW_CLUSTER);
        for (Command view : views) {
            Frames.after(() -> played.work().actions().run(view));
            long end = System.nanoTime() + duration.toNanos() / views.size();
            while (System.nanoTime() < end) {
                input.act();
                TimeUnit.MILLISECONDS.sleep(30);
            }
        }
        assertThatNoException().as(() -> input.story() + runningThreads()).isThrownBy(() -> Frames.until(() -> !played.isBusy()));
        Frames.after(() -> {
            List.copyOf(Window.getWindows()).stream().filter(other -> other != stage).forEach(Window::hide);
            undoAndRedo(session);
            played.leave();
        });
        for (Design design : designs.stream().distinct().toList()) {
            assertThatNoException().isThrownBy(() -> DesignText.parse("a design on the way", DesignText.print(design, Comments.NONE)));
        }
    }

    /// Shows whether a window that stays busy is still computing, or waits for a result that will never come.
    private static String runningThreads() {
        StringBuilder stacks = new StringBuilder("\nrunning threads:");
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (thread.getState() == Thread.State.RUNNABLE && !thread.equals(Thread.currentThread())) {
                stacks.append('\n').append(thread.getName());
                for (StackTraceElement frame : thread.getStackTrace()) {
                    stacks.append("\n    ").append(frame);
                }
            }
        }
        return stacks.toString();
    }

    private static List<Path> copies(Path folder) throws IOException {
        List<Path> copies = new ArrayList<>();
        Files.createDirectories(folder);
        for (String file : FILES) {
            Path sample = Path.of("samples", file);
            copies.add(Files.copy(sample, folder.resolve(sample.getFileName())));
        }
        return copies;
    }

    /// Lets an exception say what was done before it.
    private static void tellWith(RandomInput input) {
        Thread thread = Thread.currentThread();
        Thread.UncaughtExceptionHandler handler = thread.getUncaughtExceptionHandler();
        thread.setUncaughtExceptionHandler(
                (_, exception) -> handler.uncaughtException(thread, new AssertionError(input.story(), exception)));
    }

    private static void undoAndRedo(DesignSession session) {
        Design last = session.design();
        int steps = session.steps().size();
        for (int i = 0; i < steps; i++) {
            session.undo();
        }
        assertThat(session.undoLabel()).isEmpty();
        for (int i = 0; i < steps; i++) {
            session.redo();
        }
        assertThat(session.design()).isSameAs(last);
    }

    /// Asks in real dialogs, but for files, which it chooses itself.
    private record RandomFiles(Dialogs real, List<Path> files, Random random) implements Dialogs {

        @Override
        public String choose(String heading, String text, List<String> verbs) {
            return real.choose(heading, text, verbs);
        }

        @Override
        public String choose(String heading, Region content, List<String> verbs) {
            return real.choose(heading, content, verbs);
        }

        @Override
        public Optional<String> ask(String heading, String label, String verb) {
            return real.ask(heading, label, verb);
        }

        @Override
        public List<Path> openFiles(String title, List<FileKind> kinds, Optional<Path> folder) {
            return random.nextInt(3) == 0 ? List.of() : List.of(files.get(random.nextInt(files.size())));
        }

        @Override
        public Optional<Path> chooseFolder(String title, Optional<Path> folder) {
            return Optional.ofNullable(files.getFirst().getParent());
        }

        @Override
        public Optional<Path> saveFile(String title, String name, List<FileKind> kinds, Optional<Path> folder) {
            return random.nextInt(3) == 0 ? Optional.empty()
                    : Optional.of(files.getFirst().resolveSibling("saved-" + random.nextInt(5) + ".yaml"));
        }
    }
}
