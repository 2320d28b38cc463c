package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.ProofSize;
import org.quorate.app.action.Command;
import org.quorate.app.view.canvas.gesture.RandomSteps;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;

/// The live memory after 300 random edits is within a fifth of that after 30. To find a leak, compare the two class histograms in
/// `target/long-meeting`.
@ExtendWith(WindowExtension.class)
class LongMeetingTest {

    private static final int ROUND = 10;
    private static final int EARLY_ROUNDS = 3;
    private static final int LATER_ROUNDS = 27;
    private static final int SECONDS = 180;
    private static final Pattern CLASS_LINE = Pattern.compile("(?m)^ *\\d+: +\\d+ +(\\d+) +(\\S+)");
    /// The collector fills gaps with such objects.
    private static final String DEAD_SPACE = "jdk.internal.vm.Filler";
    private static final List<Command> VIEWS =
            List.of(Command.VIEW_CLUSTER, Command.VIEW_SERVICES, Command.VIEW_TABLE, Command.VIEW_GOALS, Command.VIEW_HARDWARE);
    private static final List<String> PANELS =
            List.of("outline", "fencing", "quorum", "status", "history", "export", "stack", "palette", "problems", "inspector");

    @Test
    @Tag("full")
    void memoryDoesNotGrowWithTheEdits(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        Design opened = window.design();
        int rounds = EARLY_ROUNDS + Math.max(EARLY_ROUNDS, ProofSize.CURRENT.of(LATER_ROUNDS));
        long early = 0;
        for (int round = 1; round <= rounds; round++) {
            // The same edits precede both measurements, because the window keeps the results of the last ten designs for undo.
            edit(window, opened, round == rounds ? EARLY_ROUNDS : round);
            if (round == EARLY_ROUNDS) {
                early = liveBytes(window, "early");
            }
        }
        long late = liveBytes(window, "late");

        System.out.printf("Live memory: %.1f MB after %d edits, %.1f MB after %d%n", early / 1e6, EARLY_ROUNDS * ROUND, late / 1e6,
                rounds * ROUND);
        assertThat(late).isLessThanOrEqualTo(early + early / 5);
    }

    /// A round ends with the opened design, so that both measurements see a design of the same size.
    private static void edit(TestWindow window, Design opened, int round) throws TimeoutException {
        Random random = new Random(round * 7919L);
        for (RandomSteps.Step step : RandomSteps.from(opened, random.nextLong(), ROUND)) {
            change(window, step.design());
            window.select(step.selected().toArray(ElementId[]::new));
            if (random.nextInt(3) == 0) {
                window.run(VIEWS.get(random.nextInt(VIEWS.size())));
                window.openPanel(PANELS.get(random.nextInt(PANELS.size())));
            }
            window.settle(SECONDS);
        }
        visit(window, Command.COMPARE);
        change(window, opened);
        window.run(Command.VIEW_HARDWARE);
        window.fail("node1");
        window.run(Command.WHAT_IF_MODE);
        visit(window, Command.PRESENT);
    }

    private static void change(TestWindow window, Design next) {
        Frames.after(() -> window.session().restore(Edit.of("Edit", _ -> next)));
    }

    private static void visit(TestWindow window, Command mode) throws TimeoutException {
        window.run(mode);
        window.settle(SECONDS);
        window.run(mode);
    }

    /// Shows every view and panel first, because each is built when it is first shown.
    private static long liveBytes(TestWindow window, String name) throws TimeoutException, JMException, IOException {
        window.select(ElementId.of("node1"));
        for (Command view : VIEWS) {
            window.run(view);
            window.settle(SECONDS);
        }
        for (String panel : PANELS) {
            window.openPanel(panel);
            window.settle(SECONDS);
        }
        String histogram = classHistogram();
        Files.writeString(Files.createDirectories(Path.of("target/long-meeting")).resolve(name + ".txt"), histogram);
        return CLASS_LINE.matcher(histogram).results().filter(line -> !line.group(2).contains(DEAD_SPACE))
                .mapToLong(line -> Long.parseLong(line.group(1))).sum();
    }

    /// Collects the garbage first.
    private static String classHistogram() throws JMException {
        return (String) ManagementFactory.getPlatformMBeanServer().invoke(new ObjectName("com.sun.management:type=DiagnosticCommand"),
                "gcClassHistogram", new Object[] {new String[0]}, new String[] {String[].class.getName()});
    }
}
