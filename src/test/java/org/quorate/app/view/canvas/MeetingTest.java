package org.quorate.app.view.canvas;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeoutException;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.panel.palette.PaletteMouse;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.model.ElementId;
import org.quorate.model.Note;
import org.quorate.model.Rack;
import org.quorate.model.Site;

/// Notes and drops in the window of a laptop. `-Dmeeting.pictures=FOLDER` also writes pictures.
@ExtendWith(WindowExtension.class)
class MeetingTest {

    /// More than the delay before the view moves at an edge.
    private static final long HOLD_NANOS = 500_000_000;

    private TestWindow window;
    private CanvasView canvas;
    private Point2D formerSize;

    @BeforeEach
    void open(TestWindow shown) throws TimeoutException {
        window = shown;
        canvas = window.lookup("#canvas").query();
        formerSize = new Point2D(window.stage().getWidth(), window.stage().getHeight());
        resize(1366, 745);
        window.open(TestWindow.read(Path.of("src/test/resources/cases/agreement/after-plan.yaml")));
        Frames.pass();
    }

    @AfterEach
    void restore() {
        resize(formerSize.getX(), formerSize.getY());
    }

    private void resize(double width, double height) {
        Frames.after(() -> {
            window.stage().setWidth(width);
            window.stage().setHeight(height);
        });
    }

    private void picture(String name) throws IOException {
        String folder = System.getProperty("meeting.pictures");
        if (folder != null) {
            window.picture(Path.of(folder, name + ".png"));
        }
    }

    private Note note() {
        Frames.pass();
        return window.design().topology().all(Note.class).findFirst().orElseThrow();
    }

    private Point2D on(ElementId id, double down) {
        Bounds bounds = canvas.boundsOf(id).orElseThrow();
        return new Point2D(bounds.getCenterX(), bounds.getMinY() + down);
    }

    @Test
    void aRackThatIsHeldOnTheHeaderOfASiteLandsInIt() throws IOException, TimeoutException {
        ElementId site = window.design().topology().all(Site.class).findFirst().orElseThrow().id();
        Frames.after(() -> canvas.model().look(canvas.model().viewport().panned(0, 12 - canvas.boundsOf(site).orElseThrow().getMinY())));
        Viewport before = canvas.model().viewport();
        Node entry = window.lookup("#palette-rack").query();
        Point2D header = canvas.localToScene(on(site, 7));

        Frames.after(() -> {
            PaletteMouse.fire(entry, MouseEvent.MOUSE_DRAGGED, header.add(0, 200));
            PaletteMouse.fire(entry, MouseEvent.MOUSE_DRAGGED, header);
        });
        long since = System.nanoTime();
        Frames.until(() -> System.nanoTime() - since > HOLD_NANOS);
        assertThat(canvas.model().viewport()).isEqualTo(before);
        Frames.after(() -> PaletteMouse.fire(entry, MouseEvent.MOUSE_RELEASED, header));

        Rack rack = window.design().topology().named(Rack.class, "rack-2").orElseThrow();
        assertThat(rack.site()).contains(site);
        assertThat(canvas.shows(window.selection().ids())).isTrue();
        picture("rack");
    }

    @Test
    void typingEditsTheTextOfANote() throws IOException {
        TextArea field = window.lookup("#canvas-note").query();
        window.run(Command.INSERT_NOTE);
        window.write("A b", 0).push(KeyCode.SHIFT, KeyCode.ENTER).write("c", 0);
        picture("typing");
        window.tap(KeyCode.ENTER);
        assertThat(note().text()).isEqualTo("A b\nc");
        assertThat(window.labels("#inspector .label")).contains("Text", "A b…").doesNotContain("Name");
        picture("typed");

        window.doubleClickOn(canvas.localToScreen(on(note().id(), 8)));
        assertThat(field.getText()).isEqualTo("A b\nc");
        window.write("d", 0);
        window.tap(KeyCode.ESCAPE);
        assertThat(note().text()).as("Esc discards").isEqualTo("A b\nc");

        window.tap(KeyCode.F2);
        window.write("e", 0).clickOn(canvas.localToScreen(4, 4));
        assertThat(note().text()).as("a click elsewhere keeps the text").isEqualTo("e");

        window.select(note().id());
        window.write("fg", 0);
        window.tap(KeyCode.ENTER);
        assertThat(note()).isEqualTo(new Note(note().id(), "note1", "fg"));
        window.run(Command.UNDO);
        assertThat(note().text()).isEqualTo("e");
    }
}
