package org.quorate.app.view.canvas.gesture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.app.TestWindow;
import org.quorate.app.view.canvas.state.Handles;
import org.quorate.drawing.shape.Shape;
import org.quorate.finding.UnusableFileException;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Rect;
import org.quorate.model.Design;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;
import org.quorate.model.Note;
import org.quorate.model.edit.Edit;

class NoteTest {

    private final Bench bench = Bench.of(TestWindow.read(Path.of("src/test/resources/cases/canvas/school.yaml")));
    private final Note note = bench.get(Note.class, "note1");

    private static String written(Bench canvas) {
        Painted painted = Painted.of(canvas.model);
        return painted.texts(painted.of(Kind.NOTE).getFirst()).stream().map(Shape.Text::text).collect(Collectors.joining(" "));
    }

    private void pullCorner(int side, double dx, double dy) {
        bench.model.selection().set(note.id());
        Rect handle = Handles.of(bench.model).stream().filter(each -> each.across() == side && each.down() == side).findFirst()
                .orElseThrow()
                .square(bench.model.viewport());
        Pointer from = Bench.pointer(handle.centerX(), handle.centerY());
        bench.pull(from, Bench.with(Bench.moved(from, dx, dy), false, true, false));
    }

    private static void assertSame(Rect actual, Rect expected) {
        assertThat(expected.grown(1.5).contains(actual) && actual.grown(1.5).contains(expected)).as("%s is %s", actual, expected).isTrue();
    }

    @ParameterizedTest
    @ValueSource(doubles = {1, 0.6})
    void aHandleResizesItInOneStepThatIsSaved(double zoom) throws UnusableFileException {
        bench.model.look(bench.model.viewport().zoomedTo(zoom));
        Design before = bench.design();
        Rect old = Painted.of(bench.model).bounds(note.id());

        pullCorner(-1, -30 * zoom, -20 * zoom);

        assertSame(Painted.of(bench.model).bounds(note.id()), new Rect(old.x() - 30, old.y() - 20, old.width() + 30, old.height() + 20));
        assertThat(bench.model.session().steps()).hasSize(1);
        assertThat(bench.savedAndReopened().bounds(note.id())).isEqualTo(bench.bounds(note.id()));
        bench.model.session().undo();
        assertThat(bench.design().diagram().spot(note.id())).isEqualTo(before.diagram().spot(note.id()));
    }

    @Test
    void itStaysAsHighAsItsText() {
        Rect old = bench.bounds(note.id());

        pullCorner(1, -60, -500);

        assertThat(bench.bounds(note.id()).width()).isEqualTo(old.width() - 60);
        assertThat(written(bench)).isEqualTo(note.text());
    }

    @Test
    void itMovesFromWhereItIsDrawn() {
        bench.model.look(bench.model.viewport().zoomedTo(0.6));
        Rect old = Painted.of(bench.model).bounds(note.id());
        Pointer from = bench.at(new Point(old.right() - 5, old.bottom() - 5));

        bench.drop(from, Bench.with(Bench.moved(from, 600, 0), false, true, false));

        assertSame(Painted.of(bench.model).bounds(note.id()), old.moved(1000, 0));
    }

    @Test
    void fitShowsANoteThatHasGrownBeyondTheLayout() {
        bench.model.session().commit(Edit.put("Add", new Note(ElementId.of("list"), "list", "Buy\n".repeat(12))));
        bench.model.resize(848, 800);

        bench.model.fit();

        Rect painted = Painted.of(bench.model).all().orElseThrow();
        assertThat(painted.bottom()).isGreaterThan(bench.model.shown().bounds().bottom());
        assertThat(bench.model.shows(painted)).isTrue();
    }

    @Test
    void withOnlyANameItShowsThatAndKeepsIt() throws UnusableFileException {
        Note named = new Note(note.id(), "Ask the board about a second filer", "");
        bench.model.session().commit(Edit.put("Edit", named));

        Bench reopened = bench.savedAndReopened();

        assertThat(reopened.design().topology().all(Note.class).toList()).isEqualTo(List.of(named));
        assertThat(written(reopened)).isEqualTo(named.name());
    }
}
