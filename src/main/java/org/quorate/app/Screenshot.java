package org.quorate.app;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javafx.animation.PauseTransition;
import javafx.application.Application;
import javafx.application.Platform;
import javafx.stage.Stage;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;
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
import org.quorate.rules.catalogue.RuleCatalogue;

/// Takes pictures of the real window: `java -cp ... org.quorate.app.Screenshot OUT.png WIDTHxHEIGHT light|dark|high_contrast [DESIGN [SELECT [STEP...]]]`,
/// or `@FILE` with a line of such words for each picture. SELECT is the name of an object (or `-`). A step is the id of a panel to open, `run:COMMAND`,
/// `what-if` which fails the object, `what-if:COMMAND` which runs a command then, `press:ID` for a button, `type:ID=TEXT` for a field, `key:NAME` for what has
/// the focus, `link:TEXT` which selects a link by what it says, `compare:DESIGN` which compares it with an earlier one, `lesson:NUMBER` which opens a lesson, `select:NAME` which selects another object, or a number: how many moments before the end of the timeline the picture is.
public final class Screenshot {

    private static final Duration REST = Duration.millis(500);

    private Screenshot() {
    }

    public static void main(String[] args) {
        Application.launch(Taker.class, args);
    }

    /// The application that shows one window after the other, each until it has settled.
    public static final class Taker extends Application {

        private final ExecutorService background = Threads.background();
        private final Path home = temporary();
        private int taken;
        private @Nullable Throwable failure;

        @Override
        public void start(Stage stage) throws IOException {
            Platform.setImplicitExit(false);
            Thread.currentThread().setUncaughtExceptionHandler((_, failed) -> {
                System.getLogger(Screenshot.class.getName()).log(System.Logger.Level.ERROR, "Could not take a screenshot", failed);
                failure = failed;
                Platform.exit();
            });
            List<String> args = getParameters().getRaw();
            boolean listed = args.getFirst().startsWith("@");
            next(listed ? Files.readAllLines(Path.of(args.getFirst().substring(1))).stream().filter(line -> !line.isBlank())
                    .map(line -> List.of(line.strip().split("\\s+"))).toList() : List.of(args));
        }

        /// What the windows have written for themselves goes.
        @Override
        public void stop() throws IOException, InterruptedException {
            background.shutdown();
            background.awaitTermination(5, TimeUnit.SECONDS);
            try (Stream<Path> files = Files.walk(home)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
            if (failure != null) {
                throw new IllegalStateException("Some screenshots failed");
            }
        }

        private void next(List<List<String>> pictures) {
            if (pictures.isEmpty()) {
                Platform.exit();
            } else {
                shoot(pictures.getFirst(), () -> next(pictures.subList(1, pictures.size())));
            }
        }

        private void shoot(List<String> args, Runnable then) {
            Stage stage = new Stage();
            String[] size = args.get(1).split("x");
            Path own = home.resolve(String.valueOf(taken++));
            Themes themes = new Themes(Theme.parse(args.get(2)).orElse(Theme.LIGHT));
            Program program = new Program(themes, background, Platform::runLater, background, new SettingsFile(own.resolve("settings")),
                    new RecoveryFolder(own.resolve("recovery")), new OpenFiles(own.resolve("open")),
                    new Portraits(own.resolve("recent")), new Keys(Map.of()), RuleCatalogue.standard(), InstantSource.system(),
                    new Attempts(own.resolve("attempts"), new Progress(Optional.of(own.resolve("lessons")))), new RunningCluster(List.of("ssh"), false),
                    WindowDialogs::new);
            DesignerWindow window = new DesignerWindow(stage, program);
            if (args.size() > 3) {
                window.open(List.of(Path.of(args.get(3))));
            } else {
                window.welcome();
            }
            window.show();
            stage.setWidth(Integer.parseInt(size[0]));
            stage.setHeight(Integer.parseInt(size[1]));
            List<Runnable> steps = new ArrayList<>();
            steps.add(() -> args.stream().skip(4).findFirst().ifPresent(window::select));
            args.stream().skip(5).forEach(step -> steps.add(() -> new ShownStep(window, stage.getScene(), args.get(4)).take(step)));
            steps.add(() -> Painted.then(stage.getScene(), () -> {
                take(stage, Path.of(args.getFirst()));
                stage.hide();
                then.run();
            }));
            step(window, steps, 0);
        }

        /// Takes one step after the other, each when the window has come to rest.
        private static void step(DesignerWindow window, List<Runnable> steps, int next) {
            PauseTransition rest = new PauseTransition(REST);
            rest.setOnFinished(_ -> {
                if (window.isOpening() || window.isBusy()) {
                    step(window, steps, next);
                } else {
                    steps.get(next).run();
                    if (next + 1 < steps.size()) {
                        step(window, steps, next + 1);
                    }
                }
            });
            rest.play();
        }

        private static Path temporary() {
            try {
                return Files.createTempDirectory("quorate-screenshot");
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }

        private static void take(Stage stage, Path out) {
            try {
                Snapshot.write(stage.getScene(), out);
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
    }
}
