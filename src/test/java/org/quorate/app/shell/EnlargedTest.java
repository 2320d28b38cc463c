package org.quorate.app.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import javafx.scene.canvas.Canvas;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCombination;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.canvas.CanvasView;

/// The presentation size.
@ExtendWith(WindowExtension.class)
@Tag("full")
class EnlargedTest {

    @Test
    void everythingIsLargerAndTheDrawingStaysSharp(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        CanvasView view = window.lookup("#canvas").queryAs(CanvasView.class);
        Canvas canvas = (Canvas) view.getChildrenUnmodifiable().getFirst();
        window.run(Command.PRESENTATION_SIZE);
        Frames.pass();
        assertThat(view.getLocalToSceneTransform().getMxx()).isEqualTo(1.4);
        assertThat(canvas.getLocalToSceneTransform().getMxx()).as("a pixel of the canvas is one of the window").isCloseTo(1, within(1e-9));
        assertThat(canvas.getWidth()).isCloseTo(view.getWidth() * 1.4, within(1e-6));
        window.run(Command.PRESENTATION_SIZE);
        Frames.pass();
        assertThat(canvas.getWidth()).isEqualTo(view.getWidth());
    }

    @Test
    void theViewMenuHasItWithItsKey(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        List<MenuItem> items =
                window.lookup(".menu-bar").queryAs(MenuBar.class).getMenus().stream().flatMap(menu -> menu.getItems().stream()).toList();
        assertThat(items).filteredOn(item -> "Larger text for presentations".equals(item.getText())).extracting(MenuItem::getAccelerator)
                .containsExactly(KeyCombination.valueOf("Shift+F11"));
    }
}
