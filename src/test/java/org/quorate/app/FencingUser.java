package org.quorate.app;

import java.util.concurrent.TimeoutException;
import javafx.css.PseudoClass;
import javafx.scene.input.KeyCode;
import org.quorate.app.widget.grid.EditableGrid;
import org.quorate.compose.fencing.FencingTable;

/// Operates the open "Set up fencing" dialog.
public final class FencingUser {

    private final TestWindow window;

    public FencingUser(TestWindow window) {
        this.window = window;
    }

    public EditableGrid<FencingTable> grid() {
        return window.lookup("#fencing-table").query();
    }

    /// Types each value and presses Enter.
    public FencingUser enter(String... values) {
        for (String value : values) {
            window.write(value, 0);
            window.tap(KeyCode.ENTER);
        }
        return this;
    }

    /// Types a value and continues it through the missing values below.
    public FencingUser fillSeries(String first) {
        window.write(first, 0).push(KeyCode.SHORTCUT, KeyCode.E);
        return this;
    }

    public FencingUser press(String query) throws TimeoutException {
        awaitForecast();
        window.fire(query);
        return this;
    }

    public void awaitForecast() throws TimeoutException {
        Frames.until(
                () -> !window.lookup("#fencing-dialog").query().getPseudoClassStates().contains(PseudoClass.getPseudoClass("computing")));
    }

    public void apply() throws TimeoutException {
        window.push(KeyCode.SHORTCUT, KeyCode.ENTER);
        Frames.until(() -> window.lookup("#fencing-dialog").tryQuery().isEmpty());
        window.settle();
    }
}
