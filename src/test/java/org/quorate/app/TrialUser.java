package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import javafx.event.Event;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ComboBox;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.stage.Window;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.app.widget.grid.EditableGrid;
import org.quorate.compose.table.CellRange;
import org.quorate.compose.table.Table;
import org.quorate.compose.table.Table.Position;

/// Operates the window and records each action: a click, a key command or a typed value. A value includes the Enter or Tab that ends it,
/// and goes to whatever has the focus. Opening a menu or list and choosing from it are two clicks. Scrolling a panel is not counted.
final class TrialUser {

    private final TutorialUser user;
    private final List<String> actions = new ArrayList<>();

    TrialUser(TutorialUser user) {
        this.user = user;
    }

    List<String> actions() {
        return List.copyOf(actions);
    }

    void click(String label) throws TimeoutException {
        actions.add("click " + label);
        user.click(label, null);
    }

    /// Clicks a button that asks for a file, and types its name.
    void clickAndName(String label, String file) throws TimeoutException {
        actions.addAll(List.of("click " + label, "type " + file));
        user.click(label, file);
    }

    /// Clicks a control that has no text: a button or a field.
    void clickOn(String id) throws TimeoutException {
        actions.add("click " + id);
        Node control = user.find(id);
        user.activate(control instanceof ButtonBase button ? button::fire : control::requestFocus, null);
    }

    /// Clicks the first object, and the others with Shift.
    void select(String... names) throws TimeoutException {
        for (String name : names) {
            actions.add("click " + name);
            CanvasView canvas = (CanvasView) user.find("canvas");
            Bounds bounds = user.boundsOnCanvas(name);
            assertThat(canvas.getLayoutBounds().contains(bounds.getCenterX(), bounds.getMinY())).as("%s is in view", name).isTrue();
            user.clickOnCanvas(name, !name.equals(names[0]));
        }
    }

    /// Drags over the names from one row to another.
    void selectRows(String table, String first, String last) throws TimeoutException {
        selectCells(table, "name", first, last);
    }

    void selectCells(String table, String column, String first, String last) throws TimeoutException {
        actions.add("drag from " + first + " to " + last);
        EditableGrid<?> grid = (EditableGrid<?>) user.find("table-" + table);
        List<String> names = IntStream.range(0, grid.table().rowCount()).mapToObj(row -> grid.table().cell(new Position(row, 0)).text())
                .toList();
        int index = grid.table().columns().stream().map(Table.Column::id).toList().indexOf(column);
        assertThat(names).contains(first, last);
        user.activate(() -> {
            grid.requestFocus();
            grid.select(new CellRange(new Position(names.indexOf(first), index), new Position(names.indexOf(last), index)));
        }, null);
    }

    void chooseFromMenuBar(String... path) throws TimeoutException {
        List.of(path).forEach(item -> actions.add("click " + item));
        user.choose(List.of(path), null);
    }

    /// Clicks an entry of the menu that is open.
    void chooseOffer(String words) throws TimeoutException {
        actions.add("click " + words);
        MenuItem item = user.await("menu entry " + words, () -> Window.getWindows().stream().filter(ContextMenu.class::isInstance)
                .flatMap(menu -> ((ContextMenu) menu).getItems().stream()).filter(each -> each.getText().contains(words)).findFirst());
        user.activate(() -> {
            item.getParentPopup().hide();
            item.fire();
        }, null);
    }

    void chooseFromList(String id, String entry) throws TimeoutException {
        actions.addAll(List.of("click " + id, "click " + entry));
        ComboBox<?> list = (ComboBox<?>) user.find(id);
        user.activate(() -> TutorialUser.select(list, entry), null);
    }

    void press(String keys) throws TimeoutException {
        actions.add("press " + keys);
        user.activate(() -> fire((KeyCodeCombination) KeyCombination.valueOf(keys)), null);
    }

    /// Presses keys that ask for a file, and types its name.
    void pressAndName(String keys, String file) throws TimeoutException {
        actions.addAll(List.of("press " + keys, "type " + file));
        user.activate(() -> fire((KeyCodeCombination) KeyCombination.valueOf(keys)), file);
    }

    /// Clicks a field, and types its value.
    void fill(String label, String value) throws TimeoutException {
        actions.addAll(List.of("click " + label, "type " + value));
        user.type(value, label, true);
    }

    /// Types each value and ends it with a key.
    void type(KeyCode end, String... values) throws TimeoutException {
        for (String value : values) {
            actions.add("type " + value);
            user.activate(() -> {
                value.chars().mapToObj(Character::toString).forEach(
                        text -> Event.fireEvent(focus(),
                                new KeyEvent(KeyEvent.KEY_TYPED, text, "", KeyCode.UNDEFINED, false, false, false, false)));
                fire(new KeyCodeCombination(end));
            }, null);
        }
    }

    private void fire(KeyCodeCombination keys) {
        boolean shortcut = keys.getShortcut() == KeyCombination.ModifierValue.DOWN;
        boolean isMac = System.getProperty("os.name").startsWith("Mac");
        Event.fireEvent(focus(),
                new KeyEvent(KeyEvent.KEY_PRESSED, "", "", keys.getCode(), keys.getShift() == KeyCombination.ModifierValue.DOWN,
                        shortcut && !isMac, keys.getAlt() == KeyCombination.ModifierValue.DOWN, shortcut && isMac));
        if (keys.getAlt() == KeyCombination.ModifierValue.DOWN) {
            // Until Alt is released, the mnemonics of the menu bar take their letters.
            Event.fireEvent(focus(), new KeyEvent(KeyEvent.KEY_RELEASED, "", "", KeyCode.ALT, false, false, false, false));
        }
    }

    private Node focus() {
        return Optional.ofNullable(user.front().getFocusOwner()).orElseGet(user.front()::getRoot);
    }
}
