package org.quorate.app.panel.inspector.paths;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.analysis.paths.CabledDesigns;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;

@ExtendWith(WindowExtension.class)
class DependsOnSectionTest {

    @Test
    void theChosenRowIsHighlightedUntilTheSelectionChanges(TestWindow window) throws TimeoutException {
        window.open(CabledDesigns.design("mirrored-rooms"));
        CanvasView canvas = window.lookup("#canvas").queryAs(CanvasView.class);
        Supplier<Stream<String>> ends = () -> canvas.model().highlighted().stream().map(path -> path.stops().getLast().element().value());
        window.run(Command.VIEW_SERVICES);
        window.select(window.design().topology().named(Primitive.class, "app").orElseThrow().id());
        window.settle();
        window.fire("#depends-on .section-heading");
        window.settle();

        window.clickOn("#flow-2");
        window.settle();
        assertThat(canvas.isVisible()).isTrue();
        assertThat(ends.get()).containsOnly("sw-a");

        window.tap(KeyCode.UP);
        window.settle();
        assertThat(ends.get()).containsOnly("array-a", "array-b");

        window.commit(Edit.remove("Delete", List.of(ElementId.of("array-b"))));
        window.settle();
        assertThat(ends.get()).containsOnly("array-a");

        window.select(ElementId.of("n2"));
        assertThat(ends.get()).isEmpty();
    }
}
