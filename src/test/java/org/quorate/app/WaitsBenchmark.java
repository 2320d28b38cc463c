package org.quorate.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.function.BooleanSupplier;
import javafx.application.Application;
import javafx.application.Platform;
import javafx.stage.Stage;
import org.quorate.app.action.Command;
import org.quorate.app.action.Keys;
import org.quorate.app.dialog.WindowDialogs;
import org.quorate.app.files.OpenFiles;
import org.quorate.app.files.recovery.RecoveryFolder;
import org.quorate.app.settings.SettingsFile;
import org.quorate.app.shell.Painted;
import org.quorate.app.task.Threads;
import org.quorate.app.welcome.Portraits;
import org.quorate.app.widget.theme.Theme;
import org.quorate.app.widget.theme.Themes;
import org.quorate.importing.source.RunningCluster;
import org.quorate.lesson.Attempts;
import org.quorate.lesson.Progress;
import org.quorate.model.Cluster;
import org.quorate.model.Design;
import org.quorate.model.NvSet;
import org.quorate.model.Value;
import org.quorate.model.edit.Edit;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Measures the waits of a meeting in the real window: ten edits, every view, the advice for a missed goal, and a comparison with the
/// saved file. `.ci/window-waits` runs it. It needs no other test class, so that it also compiles against the previous release.
///
/// The arguments are a design that misses a goal, and a folder for the window's settings. Each printed line has a name and a number.
public final class WaitsBenchmark {

    private static final int EDITS = 10;
    private static final Duration POLL = Duration.ofMillis(40);
    private static final Duration REST = Duration.ofSeconds(1);
    private static final Duration IDLE = Duration.ofSeconds(5);

    private final Stage stage;
    private final DesignerWindow window;

    private WaitsBenchmark(Stage stage, DesignerWindow window) {
        this.stage = stage;
        this.window = window;
    }

    public static void main(String[] args) {
        Application.launch(Meeting.class, args);
    }

    /// Opens the window, and starts the measurements.
    public static final class Meeting extends Application {

        @Override
        public void start(Stage stage) {
            List<String> arguments = getParameters().getRaw();
            DesignerWindow window = new DesignerWindow(stage, program(Path.of(arguments.get(1))));
            window.show(List.of(Path.of(arguments.getFirst())));
            Thread.ofPlatform().daemon().start(new WaitsBenchmark(stage, window)::measureAndExit);
        }
    }

    private static Program program(Path home) {
        ExecutorService background = Threads.background();
        return new Program(new Themes(Theme.LIGHT), background, Platform::runLater, background, new SettingsFile(home.resolve("settings")),
                new RecoveryFolder(home.resolve("recovery")), new OpenFiles(home.resolve("open")), new Portraits(home.resolve("recent")),
                new Keys(Map.of()), RuleCatalogue.standard(), InstantSource.system(),
                new Attempts(home.resolve("attempts"), new Progress(Optional.empty())), new RunningCluster(List.of("false"), false),
                WindowDialogs::new);
    }

    private record Clock(long cpuNanos, long elapsedNanos) {

        static Clock now() {
            return new Clock(ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos(), System.nanoTime());
        }

        void printSince(String name) {
            Clock end = now();
            print(name + ".cpu", (end.cpuNanos - cpuNanos) / 1e9);
            print(name + ".elapsed", (end.elapsedNanos - elapsedNanos) / 1e9);
        }
    }

    private void measureAndExit() {
        try {
            awaitRest();
            measureEdits();
            measureViews();
            measureComparison();
            Clock idle = Clock.now();
            Thread.sleep(IDLE);
            idle.printSince("idle");
            print("memory", peakMegabytes());
        } catch (InterruptedException | IOException failed) {
            throw new IllegalStateException(failed);
        } finally {
            Platform.exit();
        }
    }

    private void measureEdits() throws InterruptedException {
        for (int edit = 1; edit <= EDITS; edit++) {
            Value stickiness = Value.of(String.valueOf(1000 + edit));
            Clock start = Clock.now();
            act(() -> window.work().session().commit(Edit.of("Set the stickiness", design -> withStickiness(design, stickiness))));
            await(() -> window.work().goals().required().isPresent());
            start.printSince("verdicts");
            awaitRest();
        }
    }

    private static Design withStickiness(Design design, Value stickiness) {
        Cluster cluster = design.topology().cluster();
        List<NvSet> defaults = NvSet.with(cluster.resourceDefaults(), "resource-stickiness", Optional.of(stickiness));
        return design.withTopology(design.topology().withCluster(cluster.withResourceDefaults(defaults)));
    }

    private void measureViews() throws InterruptedException {
        Clock start = Clock.now();
        run(Command.VIEW_GOALS);
        await(() -> stage.getScene().lookup(".goal-fix-card.found") != null || stage.getScene().lookup("#goal-fix-preview") != null);
        start.printSince("advice");
        awaitRest();
        Clock beforeTable = Clock.now();
        run(Command.VIEW_TABLE);
        await(this::isAtRest);
        beforeTable.printSince("table");
        for (Command view : List.of(Command.VIEW_CLUSTER, Command.VIEW_SERVICES, Command.VIEW_HARDWARE)) {
            run(view);
            awaitRest();
        }
    }

    private void measureComparison() throws InterruptedException {
        Clock start = Clock.now();
        run(Command.COMPARE);
        await(() -> !window.parts().modes().compare().status().isEmpty());
        start.printSince("differences");
        await(() -> !window.parts().modes().compare().isBusy());
        start.printSince("impact");
        awaitRest();
    }

    private void run(Command command) {
        act(() -> window.work().actions().run(command));
    }

    private static void act(Runnable action) {
        CompletableFuture.runAsync(action, Platform::runLater).join();
    }

    /// Waits until a state is reached and painted.
    private void await(BooleanSupplier state) throws InterruptedException {
        while (!CompletableFuture.supplyAsync(state::getAsBoolean, Platform::runLater).join()) {
            Thread.sleep(POLL);
        }
        CompletableFuture<Boolean> painted = new CompletableFuture<>();
        act(() -> Painted.then(stage.getScene(), () -> painted.complete(true)));
        painted.join();
    }

    /// Finished work can start further work, so the window must be at rest twice.
    private void awaitRest() throws InterruptedException {
        await(this::isAtRest);
        Thread.sleep(REST);
        await(this::isAtRest);
    }

    private boolean isAtRest() {
        return !window.isBusy() && !window.isOpening();
    }

    private static double peakMegabytes() throws IOException {
        for (String line : Files.readAllLines(Path.of("/proc/self/status"))) {
            if (line.startsWith("VmHWM:")) {
                return Long.parseLong(line.replaceAll("\\D", "")) / 1024.0;
            }
        }
        throw new IOException("The system does not report the peak memory.");
    }

    private static void print(String name, double value) {
        System.out.println(String.format(Locale.ROOT, "%s %.2f", name, value));
    }
}
