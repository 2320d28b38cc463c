package org.quorate.app.widget.grid;

import java.util.Optional;
import java.util.stream.IntStream;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.quorate.app.widget.control.Completion;
import org.quorate.compose.table.Table;
import org.quorate.compose.table.Table.Position;
import org.quorate.importing.shell.ShellLines;
import org.quorate.platform.OperatingSystem;

/// Handles the keyboard of an [EditableGrid]. Shortcuts with Shift keep their usual meaning, and so does F8 in the window.
final class GridKeys<T extends Table<T>> {

    private static final int PAGE = 10;

    private final EditableGrid<T> grid;
    private final Completion choices;
    private final boolean inDialog;
    private final boolean isMac = OperatingSystem.current() == OperatingSystem.MACOS;

    GridKeys(EditableGrid<T> grid, Completion choices) {
        this.grid = grid;
        this.choices = choices;
        inDialog = grid.look() == GridLook.FITTED;
    }

    void install() {
        grid.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (grid.rows() > 0 && !event.isAltDown() && (grid.isEditing() ? whileEditing(event) : whileSelecting(event))) {
                event.consume();
            }
        });
        grid.addEventFilter(KeyEvent.KEY_TYPED, event -> {
            String text = event.getCharacter();
            // AltGr arrives as Ctrl and Alt, and Option on macOS as Alt. Neither types a plain letter or digit.
            boolean isAltGr = (event.isControlDown() || isMac) && event.isAltDown() && !text.matches("[A-Za-z0-9]");
            boolean isCommand = event.isMetaDown() || ((event.isControlDown() || event.isAltDown()) && !isAltGr);
            if (!grid.isEditing() && grid.rows() > 0 && !isCommand && !text.isBlank() && !Character.isISOControl(text.charAt(0))) {
                grid.beginEdit(Optional.of(text));
                event.consume();
            }
        });
    }

    private boolean whileEditing(KeyEvent event) {
        KeyCode key = event.getCode();
        return switch (key) {
            case ESCAPE -> run(grid::cancelEdit);
            case UP, DOWN -> choices.move(key) || leave(event);
            case ENTER -> confirm(event);
            case TAB -> (choices.take() && grid.isEditing()) || leave(event);
            case F8 -> leave(event);
            case D, E -> event.isShortcutDown() && leave(event);
            case V -> event.isShortcutDown() && EditableGrid.clipboard().strip().matches("(?s).*[\t\n].*") && run(() -> {
                grid.cancelEdit();
                grid.paste();
            });
            default -> false;
        };
    }

    /// After a missing value, Enter continues with the next missing one.
    private boolean confirm(KeyEvent enter) {
        boolean wasMissing = grid.cell(grid.range().cursor()).state() == Table.State.MISSING;
        return (choices.take() && grid.isEditing()) || !grid.commit()
                || (wasMissing && !enter.isShiftDown() && !enter.isShortcutDown() && grid.nextMissing()) || whileSelecting(enter);
    }

    private boolean leave(KeyEvent event) {
        return !grid.commit() || whileSelecting(event);
    }

    private boolean whileSelecting(KeyEvent event) {
        int columns = grid.table().columns().size();
        int far = event.isShortcutDown() ? grid.rows() + columns : 1;
        boolean shift = event.isShiftDown();
        return switch (event.getCode()) {
            case UP -> move(-far, 0, shift);
            case DOWN -> move(far, 0, shift);
            case LEFT -> move(0, -far, shift);
            case RIGHT -> move(0, far, shift);
            case PAGE_UP -> move(-PAGE, 0, shift);
            case PAGE_DOWN -> move(PAGE, 0, shift);
            case HOME -> move(event.isShortcutDown() ? -far : 0, -columns, shift);
            case END -> move(event.isShortcutDown() ? far : 0, columns, shift);
            case TAB -> !event.isControlDown() && tab(shift ? -1 : 1);
            case ENTER -> !event.isShortcutDown() && enter(shift);
            case F2, SPACE -> run(grid::activate);
            case F8 -> inDialog && run(grid::nextMissing);
            case ESCAPE -> grid.cancelFill();
            case DELETE -> !grid.selectsRows() && run(grid::clear);
            case BACK_SPACE -> !(isMac && grid.selectsRows()) && run(grid::clear);
            default -> event.isShortcutDown() && !shift && shortcut(event);
        };
    }

    private boolean shortcut(KeyEvent event) {
        return switch (event.getCode()) {
            case C -> run(grid::copy);
            case X -> run(grid::cut);
            case V -> (inDialog || !ShellLines.hasClusterChanges(EditableGrid.clipboard())) && run(grid::paste);
            case D -> run(() -> grid.fillDown(false));
            // In the window, the command Fill series takes this key.
            case E -> inDialog && run(() -> grid.fillDown(true));
            case A -> run(grid::selectAll);
            default -> false;
        };
    }

    /// Only a single step leads to the row that adds an object.
    private boolean move(int rows, int columns, boolean extend) {
        Position cursor = grid.range().cursor();
        int last = rows == 1 && !extend ? grid.rows() : Math.max(cursor.row(), grid.table().rowCount() - 1);
        grid.select(new Position(Math.min(cursor.row() + rows, last), cursor.column() + columns), extend);
        return true;
    }

    /// In a dialog, Enter continues from the last row with the next missing value.
    private boolean enter(boolean up) {
        Position cursor = grid.range().cursor();
        if (grid.isResult(cursor)) {
            return run(grid::activate);
        }
        return inDialog && !up && cursor.row() == grid.rows() - 1 ? run(grid::nextMissing) : move(up ? -1 : 1, 0, false);
    }

    /// Moves to the neighbouring editable cell, row by row. After the last one, Tab leaves the grid.
    private boolean tab(int step) {
        int columns = grid.table().columns().size();
        Position cursor = grid.range().cursor();
        Optional<Position> next = IntStream
                .iterate(cursor.row() * columns + cursor.column() + step, index -> index >= 0 && index < columns * grid.rows(),
                        index -> index + step)
                .mapToObj(index -> new Position(index / columns, index % columns)).filter(at -> grid.cell(at).editable()).findFirst();
        next.ifPresent(at -> grid.select(at, false));
        return next.isPresent();
    }

    private static boolean run(Runnable action) {
        action.run();
        return true;
    }
}
