package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import javafx.animation.PauseTransition;
import javafx.scene.image.Image;
import javafx.scene.input.Clipboard;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.Designs;
import org.quorate.app.action.Command;
import org.quorate.app.files.FileReading;
import org.quorate.app.files.Opened;
import org.quorate.app.widget.control.Copied;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.finding.Fix;
import org.quorate.model.ClusterNode;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.Site;
import org.quorate.model.edit.Edit;

/// No result is shown for the wrong design. A text is outdated if the window shows it before a change, and no longer once all is computed.
/// While the background is paused, each outdated text is dimmed or gone after an edit, and gone after another design was opened.
@ExtendWith(WindowExtension.class)
class OutdatedResultsLawTest {

    private static final Path CIB = Path.of("src/test/resources/cases/recovery/lost-node.xml");

    /// Each screen combines parts that the window can show at once.
    enum Screen {
        CLUSTER(Command.VIEW_CLUSTER, "node1", "problems", "inspector"),
        SERVICES(Command.VIEW_SERVICES, "app", "quorum", "inspector", "outline"),
        CAPACITY(Command.SHOW_CAPACITY, "node1", "fencing", "stack"),
        GOALS(Command.VIEW_GOALS, "node1", "status"),
        EXPORT(Command.VIEW_HARDWARE, "node1", "export"),
        WHAT_IF(Command.FAIL_SELECTION, "node1"),
        WHAT_IF_STATUS(Command.FAIL_SELECTION, "node1", "status"),
        COMPARE(Command.COMPARE, "node1"),
        PRESENT(Command.PRESENT, "node1");

        private final Command command;
        private final String selected;
        private final String[] panels;

        Screen(Command command, String selected, String... panels) {
            this.command = command;
            this.selected = selected;
            this.panels = panels;
        }
    }

    @ParameterizedTest
    @EnumSource
    void anOutdatedTextIsDimmedAfterAnEditAndGoneWithItsDesign(Screen screen, TestWindow window) throws Exception {
        Opened first = FileReading.read(List.of(CIB));
        String renamed = Files.readString(CIB).replaceAll("node(\\d)", "server$1").replace("remote1", "far1").replace("\"app", "\"db");
        Opened second = FileReading.read(List.of(Files.writeString(window.home().resolve("cib.xml"), renamed)));
        Frames.after(() -> window.store().open(first));
        show(screen, window);
        SoftAssertions softly = new SoftAssertions();

        Change edit = Change.of(window, () -> {
            window.session().commit(Edit.remove("Delete", List.of(id(window, "node3"))));
            window.session().commit(Edit.rename(id(window, "node1"), "first"));
            window.session().commit(Edit.rename(id(window, "app"), "shop"));
        });
        softly.assertThat(edit.outdatedAmong(edit.meanwhile().undimmed())).as("not dimmed after an edit").isEmpty();

        Change opening = Change.of(window, () -> window.store().open(second));
        softly.assertThat(opening.outdatedAmong(opening.meanwhile().all())).as("shown for another design").isEmpty();

        if (screen == Screen.PRESENT) {
            window.run(Command.PRESENT);
        }
        softly.assertAll();
    }

    @Test
    void aFixIsNotAppliedToTheNextDesign(TestWindow window) throws Exception {
        window.open(Designs.cluster().nodes(2).design());
        Fix fix = new Fix("Add a site", Edit.put("Add a site", new Site(ElementId.of("north"), "north", Optional.empty())), false);
        try (AutoCloseable _ = window.pauseBackground()) {
            Frames.after(() -> {
                window.parts().area().panels().guardedFix().ofAdvice(fix);
                window.store().begin(Designs.cluster().nodes(3).design());
            });
        }
        window.settle();
        assertThat(window.session().steps()).isEmpty();
    }

    @Test
    void copyWaitsForTheExportOfThePresentDesign(TestWindow window) throws Exception {
        window.open(Designs.cluster().nodes(2).resource("app").design());
        window.openPanel("export");
        window.settle();
        Frames.after(() -> Copied.text("nothing"));
        try (AutoCloseable _ = window.pauseBackground()) {
            window.commit(Edit.rename(id(window, "app"), "shop"));
            window.fire("#export-copy");
            assertThat(ScreenWalk.read(() -> Clipboard.getSystemClipboard().getString())).isEqualTo("nothing");
        }
        Frames.until(() -> Clipboard.getSystemClipboard().getString().contains("shop"));
    }

    @ParameterizedTest
    @EnumSource(names = {"VIEW_HARDWARE", "VIEW_CLUSTER", "VIEW_SERVICES"})
    void theBadgesOfAViewAreDimmedWhileOnlyTheCheckIsPending(Command view, TestWindow window) throws Exception {
        window.open(Designs.cluster().hosts(2).resource("app").location("app", "node1", "-INFINITY").location("app", "node2", "-INFINITY")
                .design());
        window.run(view);
        window.settle();
        int marked = canvasChecksum(window);
        try (AutoCloseable _ = window.pauseBackground()) {
            Frames.after(() -> window.parts().work().check().refresh());
            Change.awaitPatience();
            assertThat(window.parts().area().views().shown().node().getOpacity()).isEqualTo(1);
            assertThat(canvasChecksum(window)).isNotEqualTo(marked);
        }
        window.settle();
        assertThat(canvasChecksum(window)).isEqualTo(marked);
    }

    private static int canvasChecksum(TestWindow window) throws Exception {
        Image picture = ScreenWalk.read(() -> window.parts().area().views().shown().node().snapshot(null, null));
        int width = (int) picture.getWidth();
        return Arrays.hashCode(IntStream.range(0, width * (int) picture.getHeight())
                .map(pixel -> picture.getPixelReader().getArgb(pixel % width, pixel / width)).toArray());
    }

    private static void show(Screen screen, TestWindow window) throws Exception {
        window.select(id(window, screen.selected));
        window.run(screen.command);
        for (String panel : screen.panels) {
            window.openPanel(panel);
        }
        window.settle();
    }

    private static ElementId id(TestWindow window, String name) {
        return window.design().topology().named(ClusterNode.class, name).map(ClusterNode::id)
                .orElseGet(() -> window.design().topology().named(Primitive.class, name).orElseThrow().id());
    }

    /// What the window shows before a change, while nothing can be computed, and in the end.
    private record Change(ShownTexts before, ShownTexts meanwhile, ShownTexts after) {

        static Change of(TestWindow window, Runnable change) throws Exception {
            ShownTexts before = shown(window);
            ShownTexts meanwhile;
            try (AutoCloseable _ = window.pauseBackground()) {
                Frames.after(change);
                awaitPatience();
                meanwhile = shown(window);
            }
            window.settle();
            Change seen = new Change(before, meanwhile, shown(window));
            assertThat(seen.outdatedAmong(before.all())).as("texts that the change outdates").isNotEmpty();
            return seen;
        }

        private static ShownTexts shown(TestWindow window) {
            return ShownTexts.below(window.stage().getScene().getRoot());
        }

        /// This timer ends after those that the change has started.
        private static void awaitPatience() throws Exception {
            CountDownLatch ended = new CountDownLatch(1);
            Frames.after(() -> {
                PauseTransition timer = new PauseTransition(PendingMark.PATIENCE);
                timer.setOnFinished(_ -> ended.countDown());
                timer.play();
            });
            Frames.until(() -> ended.getCount() == 0);
        }

        Set<String> outdatedAmong(Set<String> texts) {
            Set<String> outdated = new HashSet<>(texts);
            outdated.retainAll(before.all());
            outdated.removeAll(after.all());
            return outdated;
        }
    }
}
