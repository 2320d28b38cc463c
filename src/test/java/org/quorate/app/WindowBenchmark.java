package org.quorate.app;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javafx.application.Application;
import javafx.stage.Stage;
import org.quorate.app.action.Actions;
import org.quorate.app.task.Threads;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.yaml.Comments;
import org.quorate.model.Design;

/// Measures something in the real window, with a home folder that goes when it ends.
public abstract class WindowBenchmark extends Application {

    private final ExecutorService background = Threads.background();
    private Path home;

    @Override
    public final void init() throws IOException {
        home = Files.createTempDirectory("quorate-benchmark");
    }

    protected final DesignerWindow open(Stage stage, Design design) throws IOException {
        Path file = home.resolve("design.yaml");
        DesignFile.write(file, design, Comments.NONE);
        DesignerWindow window = new DesignerWindow(stage, TestWindow.program(home, background, background, new ScriptedDialogs()));
        window.show(List.of(file));
        return window;
    }

    /// @param thread `JavaFX` lays out and paints, `Quantum` renders, `quorate` checks
    protected static long processorTime(String thread) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return Arrays.stream(threads.getThreadInfo(threads.getAllThreadIds()))
                .filter(info -> info != null && info.getThreadName().startsWith(thread))
                .mapToLong(info -> threads.getThreadCpuTime(info.getThreadId())).sum();
    }

    protected static Actions actions(DesignerWindow window) {
        return window.work().actions();
    }

    @Override
    public final void stop() throws IOException, InterruptedException {
        background.shutdown();
        background.awaitTermination(1, TimeUnit.MINUTES);
        try (Stream<Path> files = Files.walk(home)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
