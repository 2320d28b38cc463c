package org.quorate.app;

import java.io.IOException;
import java.util.Arrays;
import java.util.Locale;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.animation.AnimationTimer;
import javafx.animation.PauseTransition;
import javafx.application.Application;
import javafx.application.Platform;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.ScrollEvent;
import javafx.stage.Stage;
import org.quorate.Designs;
import org.quorate.app.action.Command;
import org.quorate.app.shell.Painted;
import org.quorate.app.widget.control.Copied;
import org.quorate.app.widget.grid.EditableGrid;
import org.quorate.compose.hosts.MachineTable;
import org.quorate.compose.table.CellRange;
import org.quorate.compose.table.DesignTable;
import org.quorate.compose.table.Table.Position;
import org.quorate.compose.table.TableEdit;
import org.quorate.compose.table.TableOptions;
import org.quorate.compose.table.VisibleTable;

/// Measures the Table view with 32 cluster nodes and up to 1,000 remote nodes: opening, scrolling, and pasting 1,000 rows. Not a test,
/// because times depend on the machine. Processor time says more on a busy one.
public final class TableBenchmark extends WindowBenchmark {

    private static final int WARM_UP = 60;
    private static final int FRAMES = 240;
    private static final int ROWS = 1000;
    private static final Logger LOG = Logger.getLogger(TableBenchmark.class.getName());

    private Stage stage;
    private DesignerWindow window;

    /// JavaFX starts from a class that is no application itself when it is on the class path.
    public static final class Start {

        private Start() {
        }

        public static void main(String[] args) {
            Application.launch(TableBenchmark.class, args);
        }
    }

    private record Clock(long wall, long painting, long rendering) {

        static Clock now() {
            return new Clock(System.nanoTime(), processorTime("JavaFX"), processorTime("Quantum"));
        }

        void report(String what, int times) {
            Clock end = now();
            LOG.info(String.format(Locale.ROOT, "%s: %.1f ms; processor: painting %.1f ms, rendering %.1f ms", what,
                    (end.wall - wall) / 1e6 / times, (end.painting - painting) / 1e6 / times, (end.rendering - rendering) / 1e6 / times));
        }
    }

    @Override
    public void start(Stage shown) throws IOException {
        stage = shown;
        int remotes = Math.min(ROWS, Integer.parseInt(getParameters().getRaw().getFirst()));
        Designs fenced = Designs.cluster().sbd().property("stonith-watchdog-timeout", "10s");
        DesignTable empty = VisibleTable.of(MachineTable.hosts(fenced.design(), fenced.facts()), TableOptions.DEFAULT);
        window = open(stage, TableEdit.paste(empty,
                CellRange.of(new Position(0, 0)), rows(0, 32, "Cluster node") + rows(32, remotes, "Remote node")).table().design());
        time("open", () -> actions(window).run(Command.VIEW_TABLE), () -> scroll(() -> paste(Platform::exit)));
    }

    private static String rows(int first, int count, String role) {
        return IntStream.range(first, first + count).mapToObj(i -> String.format(Locale.ROOT,
                "host%1$04d\t%2$s\track%3$d\t16\t64\t10.0.%4$s\t\t10.9.%4$s\tfence\t/dev/watchdog\tpdu-a%3$d\t%5$d\tpdu-b%3$d\t%5$d\n", i,
                role,
                i % 43, i / 250 + "." + (i % 250 + 1), i / 43 + 1)).collect(Collectors.joining());
    }

    private EditableGrid<?> grid() {
        return (EditableGrid<?>) stage.getScene().lookup("#table-hosts");
    }

    private void paste(Runnable then) {
        Copied.text(rows(32 + ROWS, ROWS, "Remote node"));
        grid().select(new Position(grid().table().rowCount(), 0), false);
        time("paste", grid()::paste, () -> {
            LOG.info("rows: " + grid().table().rowCount() + "; undo steps: " + window.work().session().steps());
            then.run();
        });
    }

    private void time(String what, Runnable action, Runnable then) {
        PauseTransition pause = new PauseTransition(javafx.util.Duration.seconds(1));
        pause.setOnFinished(_ -> Platform.runLater(() -> {
            if (window.isBusy() || window.isOpening()) {
                pause.playFromStart();
                return;
            }
            Clock start = Clock.now();
            action.run();
            Painted.then(stage.getScene(), () -> {
                start.report(what, 1);
                then.run();
            });
        }));
        pause.play();
    }

    private void scroll(Runnable then) {
        VirtualFlow<?> flow = (VirtualFlow<?>) grid().lookup(".virtual-flow");
        long[] times = new long[FRAMES];
        new AnimationTimer() {
            private int frame = -WARM_UP;
            private long last;
            private Clock start;

            @Override
            public void handle(long now) {
                long time = System.nanoTime();
                if (frame == 0) {
                    start = Clock.now();
                } else if (frame > 0) {
                    times[frame - 1] = time - last;
                }
                last = time;
                flow.fireEvent(new ScrollEvent(ScrollEvent.SCROLL, 0, 0, 0, 0, false, false, false, false, false, false, 0, -40, 0, -40,
                        ScrollEvent.HorizontalTextScrollUnits.NONE, 0, ScrollEvent.VerticalTextScrollUnits.NONE, 0, 0, null));
                if (frame++ == FRAMES) {
                    stop();
                    Arrays.sort(times);
                    start.report(String.format(Locale.ROOT, "scroll, 95th percentile %.1f ms, mean", times[FRAMES * 95 / 100] / 1e6),
                            FRAMES);
                    then.run();
                }
            }
        }.start();
    }
}
