package org.quorate.app.widget.grid;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.TextField;
import javafx.scene.input.Clipboard;
import javafx.scene.layout.Region;
import org.quorate.app.action.KeyNames;
import org.quorate.app.widget.control.Completion;
import org.quorate.app.widget.control.Copied;
import org.quorate.app.widget.control.Typing;
import org.quorate.app.widget.kind.Kind;
import org.quorate.compose.table.CellRange;
import org.quorate.compose.table.Series;
import org.quorate.compose.table.Table;
import org.quorate.compose.table.Table.Position;
import org.quorate.compose.table.TableEdit;

/// Shows a [Table] and edits it like a spreadsheet. The owner receives each edit and shows the resulting table.
///
/// A table that takes new rows gets one more row, in which the user types or pastes them.
public final class EditableGrid<T extends Table<T>> extends Region {

    /// The owner of a grid.
    public interface Listener<T extends Table<T>> {

        void edited(TableEdit<T> edit);

        /// Receives the table as it would be with the text that is being typed.
        default void typed(Supplier<T> table) {
        }

        /// The user opens a read-only cell, or clicks on a result.
        void explain(Position at, Node cell);

        /// Determines the icon before the first cell of a row.
        Kind kind(int row);

        /// The user has selected other cells.
        default void selected(CellRange range) {
        }

        default boolean isSelected(int row) {
            return false;
        }

        /// Whether a stronger line follows a row.
        default boolean endsGroup(int row) {
            return false;
        }

        /// The text of the row that adds an object.
        default String addText() {
            return "Add";
        }
    }

    private static final PseudoClass ACTIVE = PseudoClass.getPseudoClass("active");

    private final GridLook look;
    private final Listener<T> listener;
    private final GridView view;
    private final GridMarks marks;
    private final GridPointer<T> pointer;
    private final TextField editor = new TextField();
    private final Completion choices = Completion.of(editor, this::choose);
    private T table;
    private ColumnNames names;
    private Optional<String> nextName = Optional.empty();
    private CellRange range = CellRange.of(new Position(0, 0));

    public EditableGrid(T table, GridLook look, Listener<T> listener) {
        this.table = table;
        names = new ColumnNames(table);
        this.look = look;
        this.listener = listener;
        view = new GridView(look, this, this::placeMarks);
        marks = new GridMarks(view);
        pointer = new GridPointer<>(this, view);
        getStyleClass().addAll("grid", "grid-" + look.name().toLowerCase(Locale.ROOT));
        setFocusTraversable(true);
        editor.getStyleClass().add("grid-editor");
        editor.setManaged(false);
        editor.setVisible(false);
        editor.textProperty().subscribe(this::typed);
        editor.focusedProperty().subscribe((_, focused) -> {
            if (!focused) {
                endEdit();
            }
        });
        // The focused row of a table would always turn focus-within on.
        Stream.of(this, editor).forEach(
                node -> node.focusedProperty().subscribe(() -> pseudoClassStateChanged(ACTIVE, isFocused() || editor.isFocused())));
        Typing.endsWith(editor, this::endEdit);
        // The table takes the focus when its scroll bar is pressed.
        view.focusedProperty().subscribe((_, focused) -> {
            if (focused) {
                requestFocus();
            }
        });
        getChildren().add(view);
        getChildren().addAll(marks.nodes());
        getChildren().add(editor);
        pointer.install(marks.handle());
        new GridKeys<>(this, choices).install();
        show(table);
    }

    public T table() {
        return table;
    }

    /// Keeps the selection and the text that is being typed.
    public void show(T shown) {
        table = shown;
        names = new ColumnNames(shown);
        nextName = shown.nextName();
        range = new CellRange(inside(range.anchor()), inside(range.cursor()));
        view.show(shown.columns(), rows());
        repaint();
        requestLayout();
    }

    public CellRange range() {
        return range;
    }

    /// Moves the cursor to a cell and scrolls to it.
    ///
    /// @param extend whether the selection keeps its anchor
    public void select(Position cell, boolean extend) {
        select(new CellRange(extend ? range.anchor() : cell, cell));
    }

    /// Selects the part of a range that is inside the table, and scrolls to its cursor.
    public void select(CellRange cells) {
        moveTo(cells);
        reveal();
        listener.selected(range);
    }

    /// Selects cells without scrolling and without telling the owner.
    public void moveTo(CellRange cells) {
        range = new CellRange(inside(cells.anchor()), inside(cells.cursor()));
        repaint();
    }

    /// Scrolls to the cursor.
    public void reveal() {
        view.reveal(range.cursor());
    }

    public void selectAll() {
        select(new CellRange(new Position(table.rowCount() - 1, Integer.MAX_VALUE), new Position(0, 0)));
    }

    public boolean isInView(int row) {
        return view.area(CellRange.of(new Position(row, 0))).isPresent();
    }

    /// Moves the cursor to the next missing value.
    ///
    /// @return whether a value is missing
    public boolean nextMissing() {
        endEdit();
        Optional<Position> next = TableEdit.nextMissing(table, range.cursor());
        next.ifPresent(cell -> {
            select(cell, false);
            requestFocus();
        });
        return next.isPresent();
    }

    /// Fills the first run of missing values with the series that the value above it starts.
    public void continueSeries() {
        endEdit();
        TableEdit.firstGap(table).ifPresent(gap -> {
            select(gap, false);
            fillDown(true);
            requestFocus();
        });
    }

    public void copy() {
        Copied.text(TableEdit.copy(table, range));
    }

    public void cut() {
        copy();
        clear();
    }

    public void clear() {
        apply(TableEdit.clear(table, range));
    }

    /// Pastes the clipboard and selects the pasted cells.
    public void paste() {
        TableEdit<T> edit = TableEdit.paste(table, range, clipboard());
        apply(edit);
        edit.changedRange().ifPresent(cells -> select(new CellRange(/* anchor= */ cells.cursor(), /* cursor= */ cells.anchor())));
    }

    /// @param series whether numbers count up
    public void fillDown(boolean series) {
        apply(series ? TableEdit.fillSeries(table, range) : TableEdit.fillDown(table, range, false));
    }

    /// Edits the cell at the cursor, or asks the owner about it if it is read-only.
    public void activate() {
        Position at = range.cursor();
        if (cell(at).editable()) {
            beginEdit(Optional.empty());
        } else if (at.row() < table.rowCount()) {
            view.cell(at).ifPresent(cell -> listener.explain(at, cell));
        }
    }

    /// Takes the text that is being typed, or reports it as rejected.
    public void endEdit() {
        if (isEditing()) {
            TableEdit<T> edit = entered();
            closeEditor();
            apply(edit);
        }
    }

    /// Drops the text that is being typed, and ends a drag of the fill handle.
    ///
    /// @return whether the fill handle was being dragged
    public boolean cancel() {
        closeEditor();
        return cancelFill();
    }

    public boolean cancelFill() {
        boolean dragging = pointer.cancel();
        if (dragging) {
            repaint();
        }
        return dragging;
    }

    public boolean isEditing() {
        return editor.isVisible();
    }

    /// Whether the selection stands for its objects rather than for values: it has their names alone, or all their columns.
    public boolean selectsRows() {
        return look == GridLook.SHEET && range.left() == 0 && (range.right() == 0 || range.right() == table.columns().size() - 1);
    }

    public void repaint() {
        view.repaint(range);
        if (range.cursor().row() < table.rowCount()) {
            setAccessibleText("%s, %s: %s".formatted(table.cell(new Position(range.cursor().row(), 0)).text(),
                    table.columns().get(range.cursor().column()).line(), GridCell.text(table.cell(range.cursor()))));
        } else {
            setAccessibleText(nextName.isPresent() ? listener.addText() : "Empty table");
        }
    }

    GridLook look() {
        return look;
    }

    Listener<T> listener() {
        return listener;
    }

    /// Includes the row that adds an object.
    int rows() {
        return table.rowCount() + (nextName.isPresent() ? 1 : 0);
    }

    ColumnNames names() {
        return names;
    }

    Table.Cell cell(Position at) {
        return at.row() < table.rowCount() ? table.cell(at)
                : new Table.Cell("", Table.State.PLAIN, at.column() == 0 && nextName.isPresent(), "Name");
    }

    boolean opensAtClick(Position at) {
        return isResult(at) || cell(at).state() == Table.State.MISSING || at.row() == table.rowCount();
    }

    boolean isResult(Position at) {
        return table.columns().get(at.column()).isResult();
    }

    static String clipboard() {
        return Objects.requireNonNullElse(Clipboard.getSystemClipboard().getString(), "");
    }

    /// @param text replaces the cell's value; empty: the value is edited
    void beginEdit(Optional<String> text) {
        Table.Cell cell = cell(range.cursor());
        boolean isNew = range.cursor().row() == table.rowCount();
        if (cell.editable()) {
            select(range.cursor(), false);
            editor.setPromptText(cell.hint());
            editor.setAccessibleText(table.columns().get(range.cursor().column()).line());
            editor.setText(text.or(() -> nextName.filter(_ -> isNew)).orElse(cell.text()));
            editor.setVisible(true);
            placeMarks();
            editor.requestFocus();
            editor.end();
            typed();
            if (text.isEmpty() && isNew) {
                editor.selectAll();
            } else if (text.isEmpty()) {
                choices.offerAll(table.choices(range.cursor()));
            }
        }
    }

    /// Takes the text that is being typed. Invalid text stays in the editor.
    ///
    /// @return whether the cursor can leave the cell
    boolean commit() {
        if (!isEditing()) {
            return true;
        }
        TableEdit<T> edit = entered();
        if (edit.rejected().isEmpty()) {
            closeEditor();
        }
        apply(edit);
        return edit.rejected().isEmpty();
    }

    void cancelEdit() {
        closeEditor();
        apply(new TableEdit<>(table, List.of()));
    }

    void apply(TableEdit<T> edit) {
        listener.edited(edit);
    }

    /// What the fill handle would put into a cell.
    Optional<String> fillPreview(Position at) {
        return pointer.filling().filter(target -> target.contains(at) && at.row() > target.top() && cell(at).editable())
                .map(target -> filled(target, at));
    }

    private String filled(CellRange target, Position at) {
        String first = cell(new Position(target.top(), at.column())).text();
        return pointer.isSeries() ? Series.after(first, at.row() - target.top()) : first;
    }

    private TableEdit<T> entered() {
        return TableEdit.enter(table, range.cursor(), editor.getText());
    }

    private void typed() {
        if (isEditing()) {
            listener.typed(() -> entered().table());
            choices.offer(range.cursor().row() < table.rowCount() ? table.choices(range.cursor()) : List.of());
        }
    }

    private void choose(String text) {
        editor.setText(text);
        commit();
    }

    private void closeEditor() {
        boolean focused = getScene() != null && editor.equals(getScene().getFocusOwner());
        choices.end();
        editor.setVisible(false);
        if (focused) {
            requestFocus();
        }
        view.requestLayout();
    }

    private Position inside(Position cell) {
        return new Position(Math.clamp(cell.row(), 0, Math.max(0, rows() - 1)), Math.clamp(cell.column(), 0, table.columns().size() - 1));
    }

    private void placeMarks() {
        view.area(CellRange.of(range.cursor()))
                .ifPresent(cell -> editor.resizeRelocate(cell.getMinX(), cell.getMinY(), cell.getWidth(), cell.getHeight()));
        marks.showSelection(range, !isEditing() && range.bottom() < table.rowCount() && table.cell(range.end()).editable());
        Optional<CellRange> target = pointer.filling().filter(each -> each.top() < each.bottom());
        marks.showFill(target.map(each -> new CellRange(new Position(each.top() + 1, each.left()), each.end())),
                target.filter(_ -> pointer.isSeries()).map(each -> ("Fill series to %s    " + KeyNames.of("Shortcut") + ": copy instead")
                        .formatted(filled(each, new Position(each.bottom(), each.left())))).orElse("Copy down"));
    }

    @Override
    protected double computePrefWidth(double height) {
        return 0;
    }

    @Override
    protected double computePrefHeight(double width) {
        return look == GridLook.FITTED ? view.fullHeight() : 0;
    }

    @Override
    protected double computeMinHeight(double width) {
        return Math.min(computePrefHeight(width), look.headerHeight() + 2 * look.rowHeight());
    }

    @Override
    protected void layoutChildren() {
        if (look == GridLook.FITTED) {
            view.fitColumns(getWidth());
        }
        view.resizeRelocate(0, 0, getWidth(), getHeight());
        view.layout();
    }
}
