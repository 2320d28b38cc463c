package org.quorate.app;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.event.Event;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Region;
import javafx.scene.robot.Robot;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.quorate.FixedDesigns;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Keys;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Selection;
import org.quorate.app.files.DesignStore;
import org.quorate.app.files.OpenFiles;
import org.quorate.app.files.Opened;
import org.quorate.app.files.recovery.RecoveryFolder;
import org.quorate.app.panel.inspector.editor.FoldingSection;
import org.quorate.app.settings.Settings;
import org.quorate.app.settings.SettingsFile;
import org.quorate.app.shell.Panel;
import org.quorate.app.task.Tasks;
import org.quorate.app.task.Threads;
import org.quorate.app.welcome.Portraits;
import org.quorate.app.widget.theme.Theme;
import org.quorate.app.widget.theme.Themes;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.source.RunningCluster;
import org.quorate.lesson.Attempts;
import org.quorate.lesson.Progress;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.testfx.api.FxRobot;
import org.testfx.api.FxToolkit;
import org.testfx.util.WaitForAsyncUtils;

/// The real designer window, driven as a user drives it. What a method does shows when it returns. See [WindowExtension].
public final class TestWindow extends FxRobot implements AutoCloseable {

    private final Path home;
    private final ScriptedDialogs dialogs = new ScriptedDialogs();
    private final ExecutorService background = Threads.background();
    private final ExecutorService writer = Threads.writer();
    private final Program program;
    private final Stage stage;
    private final DesignerWindow window;

    /// On the JavaFX thread.
    private TestWindow(Path home) {
        this.home = home;
        program = program(home, background, writer, dialogs);
        stage = new Stage();
        window = new DesignerWindow(stage, program);
    }

    /// One that keeps all its files in a folder.
    public static Program program(Path home, ExecutorService background, ExecutorService writer, Dialogs dialogs) {
        return new Program(new Themes(Theme.LIGHT), background, Platform::runLater, writer, new SettingsFile(home.resolve("settings")),
                new RecoveryFolder(home.resolve("recovery")), new OpenFiles(home.resolve("open")),
                new Portraits(home.resolve("recent")), new Keys(Map.of()), RuleCatalogue.standard(), InstantSource.system(),
                new Attempts(home.resolve("attempts"), new Progress(Optional.of(home.resolve("lessons")))),
                new RunningCluster(List.of(home.resolve("ssh").toString()), false), (_, _) -> dialogs);
    }

    static TestWindow create() {
        try {
            Path home = Files.createTempDirectory("quorate-window");
            FxToolkit.registerPrimaryStage();
            return FxToolkit.setupFixture(() -> new TestWindow(home));
        } catch (IOException | TimeoutException failed) {
            throw new IllegalStateException("the window could not be made", failed);
        }
    }

    /// As if the window had just been opened for a new design, whatever the test before has left.
    void begin() throws Exception {
        Frames.after(() -> {
            List.copyOf(Window.getWindows()).stream().filter(other -> other != stage).forEach(Window::hide);
            stage.getScene().getRoot().requestFocus();
            if (actions().get(Command.WHAT_IF_MODE).onProperty().get()) {
                actions().run(Command.WHAT_IF_MODE);
            }
            actions().run(Command.VIEW_HARDWARE);
            actions().run(Command.OVERLAY_NONE);
            window.work().store().begin(Design.EMPTY);
            Region export = window.parts().area().panels().preview().content();
            ((ToggleButton) export.lookup("#export-commands")).fire();
            ((ComboBox<?>) export.lookup("#export-style")).getSelectionModel().selectFirst();
            if (export.lookup("#export-part") instanceof CheckBox part && part.isSelected()) {
                part.fire();
            }
            Region findings = (Region) window.parts().area().panels().inspector().content().lookup("#inspector-findings");
            if (findings.getChildrenUnmodifiable().getLast().isVisible()) {
                ((ButtonBase) findings.lookup("#inspector-findings-line")).fire();
            }
            dialogs.forget();
            // Setting a theme discards JavaFX's style caches, which makes the next test much slower.
            if (program.themes().theme() != Theme.LIGHT) {
                program.themes().use(Theme.LIGHT);
            }
        });
        settle();
        writer.submit(() -> {}).get(30, TimeUnit.SECONDS);
        awaitBackground();
        // the autosave timer can still delete its files, which it does on this thread
        writer.submit(() -> {
            empty(home);
            return home;
        }).get(30, TimeUnit.SECONDS);
        Frames.after(() -> {
            program.settings().set(Settings.DEFAULT);
            stage.setX(0);
            stage.setY(0);
            window.show();
            window.openPanel("palette");
            window.openPanel("problems");
            // Opening the inspector would also style all its folded sections.
            Panel inspector = window.parts().area().panels().inspector();
            window.parts().area().frame().reveal(inspector);
            inspector.content().requestFocus();
        });
    }

    /// Waits for the jobs that were submitted so far. Those that the window does not report as busy, such as thumbnails, write files.
    void awaitBackground() throws InterruptedException {
        CyclicBarrier allThreads = new CyclicBarrier(((ThreadPoolExecutor) background).getMaximumPoolSize());
        background.invokeAll(Collections.<Callable<Integer>>nCopies(allThreads.getParties(), allThreads::await), 30, TimeUnit.SECONDS);
    }

    /// Occupies all background threads, until the result is closed.
    public AutoCloseable pauseBackground() {
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        for (int i = 0; i < ((ThreadPoolExecutor) background).getMaximumPoolSize(); i++) {
            background.execute(resumed::join);
        }
        return () -> resumed.complete(null);
    }

    /// Ends what goes on in the window, and hides it.
    void leave() {
        Frames.after(window::leave);
        background.shutdown();
        writer.shutdown();
    }

    /// Writes what the window shows.
    public void picture(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        try {
            WaitForAsyncUtils.asyncFx(() -> {
                Snapshot.write(stage.getScene(), file);
                return file;
            }).get(30, TimeUnit.SECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException failed) {
            throw new IOException("no picture of the window", failed);
        }
    }

    @Override
    public void close() throws IOException, InterruptedException {
        background.shutdownNow();
        writer.shutdown();
        // both write into the folder
        background.awaitTermination(30, TimeUnit.SECONDS);
        writer.awaitTermination(30, TimeUnit.SECONDS);
        empty(home);
        Files.delete(home);
    }

    private static void empty(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).filter(each -> !each.equals(folder)).toList()) {
                Files.delete(file);
            }
        }
    }

    public Stage stage() {
        return stage;
    }

    /// Answers in the place of the user.
    public ScriptedDialogs dialogs() {
        return dialogs;
    }

    /// A folder for the files of a test. `settings` and `recovery` in it are the program's.
    public Path home() {
        return home;
    }

    public Settings settings() {
        return program.settings().get();
    }

    /// Replaces the design of a session, as if it had been opened from a file.
    public static void load(DesignSession session, Design design) {
        session.replace(design, Optional.of(design), Optional.empty());
    }

    public DesignSession session() {
        return window.work().session();
    }

    public Design design() {
        return session().design();
    }

    public DesignStore store() {
        return window.work().store();
    }

    public Selection selection() {
        return window.work().selection();
    }

    public Tasks tasks() {
        return window.work().tasks();
    }

    public Actions actions() {
        return window.work().actions();
    }

    /// The template with remote nodes and guests, which has something of most kinds.
    public static Design threeNodes() {
        return FixedDesigns.named("three-node-remotes-guests");
    }

    /// Writes a design to a file and opens that.
    ///
    /// @return the file
    public Path open(Design design) throws TimeoutException {
        Path file = home.resolve("three-node.yaml");
        try {
            DesignFile.write(file, design, Comments.NONE);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        Design asRead = read(file);
        open(file);
        Frames.until(() -> design().equals(asRead));
        return file;
    }

    WindowParts parts() {
        return window.parts();
    }

    DesignerWindow designer() {
        return window;
    }

    /// Another window of the program, for a file that is given at the start. On the JavaFX thread.
    DesignerWindow startWith(Stage other, Path file) {
        return startWith(other, file, program.dialogs());
    }

    /// The same with dialogs of its own.
    DesignerWindow startWith(Stage other, Path file, BiFunction<Stage, Themes, Dialogs> own) {
        DesignerWindow second = another(other, own);
        second.show(List.of(file));
        return second;
    }

    /// Creates another window of the program without showing it. On the JavaFX thread.
    DesignerWindow another(Stage other, BiFunction<Stage, Themes, Dialogs> own) {
        return new DesignerWindow(other, new Program(program.themes(), background, program.foreground(), writer,
                program.settings(),
                program.recovery(), program.openFiles(), program.portraits(), program.keys(), program.rules(), program.clock(),
                program.attempts(), program.running(), own));
    }

    /// Begins to open a file.
    public void open(Path file) {
        Frames.after(() -> window.open(List.of(file)));
    }

    /// Begins with a sample, as the welcome page does.
    public void beginWithSample(Design sample) {
        Frames.after(() -> window.files().commands().beginWithSample(Opened.fresh(sample, List.of())));
    }

    public static Design read(Path file) {
        try {
            return DesignFile.read(file).design();
        } catch (IOException | UnusableFileException failed) {
            throw new IllegalStateException(file + " cannot be read", failed);
        }
    }

    /// Offers what an earlier run left behind.
    public void offerRecovery() {
        Frames.after(window::offerRecovery);
    }

    /// The same, after the file has changed. Both happen in one turn of the JavaFX thread: a new start could not have watched the change.
    public void offerRecoveryAfterWriting(Path file, String text) {
        Frames.after(() -> {
            try {
                Files.writeString(file, text);
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
            window.offerRecovery();
        });
    }

    public void run(Command command) {
        Frames.after(() -> actions().run(command));
    }

    /// Adds a service through "Other service…".
    public void addService(String agent) {
        run(Command.INSERT_SERVICE);
        Frames.after(() -> chooseAgent(agent));
    }

    /// Types into the open list of agents, and presses Enter. On the JavaFX thread.
    public void chooseAgent(String text) {
        TextField search = lookup("#agent-search").queryAs(TextField.class);
        search.setText(text);
        Event.fireEvent(search, new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.ENTER, false, false, false, false));
    }

    public void commit(Edit edit) {
        Frames.after(() -> session().commit(edit));
    }

    public void select(ElementId... ids) {
        Frames.after(() -> selection().set(ids));
    }

    public void openPanel(String id) {
        Frames.after(() -> window.openPanel(id));
    }

    /// Fails the first object with a name, in what-if, and waits for what follows.
    public void fail(String name) throws TimeoutException {
        Frames.after(() -> window.fail(name));
        settle();
    }

    /// Waits until nothing is being computed.
    public void settle() throws TimeoutException {
        Frames.until(() -> !window.isBusy());
    }

    public void settle(int seconds) throws TimeoutException {
        Frames.until(seconds, () -> !window.isBusy());
    }

    /// Whether the rules, asked of the present design, find something.
    public boolean finds(String rule) {
        return !window.work().check().isStale()
                && window.work().check().value().orElseThrow().findings().stream().anyMatch(finding -> finding.rule().equals(rule));
    }

    /// Presses a button or link, wherever it stands.
    public void fire(String query) {
        Frames.after(lookup(query).queryAs(ButtonBase.class)::fire);
    }

    /// Opens the section of the inspector that contains a field.
    public void unfold(String query) {
        Frames.after(() -> FoldingSection.attachBodies(stage.getScene().lookup("#inspector")));
        Frames.after(() -> FoldingSection.reveal(stage.getScene().lookup("#inspector").lookup(query)));
    }

    /// Presses a key and lets it go at once. `press` waits before `release`, and on a busy machine a display repeats the key meanwhile.
    public void tap(KeyCode key) {
        Frames.after(() -> new Robot().keyType(key));
        WaitForAsyncUtils.waitForFxEvents();
    }

    /// Puts a text into a field and presses Enter.
    public void enter(TextField field, String text) {
        Frames.after(() -> {
            field.requestFocus();
            field.setText(text);
        });
        press(KeyCode.ENTER).release(KeyCode.ENTER);
        Frames.pass();
    }

    /// The texts of labels.
    public List<String> labels(String query) {
        return lookup(query).queryAllAs(Label.class).stream().map(Label::getText).toList();
    }
}
