package org.quorate.app.view.table;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Nodes;
import org.quorate.app.dialog.impact.ImpactDialog;
import org.quorate.app.document.DesignSession;
import org.quorate.app.widget.control.Cards;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.grid.EditableGrid;
import org.quorate.app.widget.grid.GridLook;
import org.quorate.app.widget.kind.Kind;
import org.quorate.app.widget.kind.Kinds;
import org.quorate.compose.impact.Impact;
import org.quorate.compose.table.CellFindings;
import org.quorate.compose.table.CellRange;
import org.quorate.compose.table.DesignTable;
import org.quorate.compose.table.EditReport;
import org.quorate.compose.table.StepCells;
import org.quorate.compose.table.Table.Position;
import org.quorate.compose.table.TableEdit;
import org.quorate.compose.table.TableOptions;
import org.quorate.compose.table.VisibleTable;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;

/// One table of the design with its message line. Commits its edits and shares its selection with the window.
final class Sheet extends VBox {

    private static final double CARD_WIDTH = 340;

    private final TableContext context;
    private final TableSource source;
    private final EditableGrid<DesignTable> grid;
    private final MessageLine line = new MessageLine();
    private final SheetMessages messages;
    private VisibleTable table;
    private long revision;
    private boolean whatIf;
    private boolean selecting;

    /// @param id the id of the grid
    Sheet(String id, TableContext context, TableSource source) {
        this.context = context;
        this.source = source;
        messages = new SheetMessages(context, this::goTo);
        table = VisibleTable.of(read(), TableOptions.DEFAULT);
        grid = new EditableGrid<>(table, GridLook.SHEET, new GridListener());
        grid.setId(id);
        VBox.setVgrow(grid, Priority.ALWAYS);
        getChildren().addAll(grid, line);
        setMinSize(0, 0);
        showMessages();
    }

    EditableGrid<DesignTable> grid() {
        return grid;
    }

    VisibleTable table() {
        return table;
    }

    private DesignTable read() {
        revision = context.session().revision();
        return source.read(context.session().design(), context.session().facts());
    }

    /// Reads the table again if the design has changed.
    void update() {
        if (revision != context.session().revision()) {
            // The row under the editor may now be another object.
            grid.cancel();
            reload();
        }
    }

    private void reload() {
        show(table.showing(read()));
    }

    void choose(TableOptions options) {
        if (!options.equals(table.options())) {
            grid.endEdit();
            messages.forget();
            show(table.withOptions(options));
            followSelection();
        }
    }

    /// @param step empty: what-if is off
    void mark(CellFindings findings, Optional<StepCells> step) {
        if (step.isPresent() != whatIf) {
            grid.cancel();
        }
        whatIf = step.isPresent();
        show(table.withFindings(findings).withStep(step));
    }

    /// Moves the cursor to the objects that were selected elsewhere.
    void followSelection() {
        List<Integer> rows = selecting ? List.of() : table.rowsOf(context.selection().ids());
        CellRange range = grid.range();
        if (rows.isEmpty() || (rows.getFirst() == range.top() && rows.getLast() == range.bottom()) || grid.isEditing()) {
            grid.repaint();
            return;
        }
        int last = rows.getLast() - rows.getFirst() < rows.size() ? rows.getLast() : rows.getFirst();
        grid.moveTo(new CellRange(new Position(last, range.cursor().column()), new Position(rows.getFirst(), range.cursor().column())));
        showMessages();
    }

    /// Whether the table has a row for any of the objects, even if the filter hides it.
    boolean lists(Collection<ElementId> ids) {
        return !VisibleTable.of(table.whole(), TableOptions.DEFAULT).rowsOf(ids).isEmpty();
    }

    void reveal(Collection<ElementId> ids) {
        List<Integer> rows = table.rowsOf(ids);
        if (!rows.isEmpty() && !rows.contains(grid.range().cursor().row())) {
            grid.moveTo(CellRange.of(new Position(rows.getFirst(), 0)));
        }
        grid.reveal();
    }

    void goTo(Position at) {
        grid.requestFocus();
        grid.select(at, false);
    }

    private void show(VisibleTable shown) {
        table = shown;
        grid.show(shown);
        showMessages();
    }

    private void showMessages() {
        line.show(messages.of(table, grid.range().cursor(), whatIf));
    }

    private final class GridListener implements EditableGrid.Listener<DesignTable> {

        @Override
        public void edited(TableEdit<DesignTable> edit) {
            EditReport report = EditReport.of(table, edit);
            boolean committed = false;
            if (!edit.changed().isEmpty()) {
                Design after = edit.table().design();
                committed = !after.equals(context.session().design()) && commit(Edit.of(report.label(), _ -> after).assuming(edit
                        .assumed()));
                if (!committed) {
                    reload();
                }
            }
            messages.edited(report, edit.changed(), committed);
            showMessages();
        }

        /// A new role asks the same questions as in the inspector.
        private boolean commit(Edit edit) {
            DesignSession session = context.session();
            Nodes before = session.facts().nodes();
            Topology edited = edit.apply(session.design()).topology();
            Nodes after = Facts.of(edited).nodes();
            List<ElementId> converted = session.design().topology().all(Machine.class).map(Machine::id)
                    .filter(machine -> before.role(machine) != after.role(machine)).toList();
            if (converted.isEmpty()) {
                return session.commit(edit);
            }
            return new ImpactDialog(session, context.dialogs()).ask(edit, converted).map(Impact::edit).map(session::commit).orElse(false);
        }

        @Override
        public void explain(Position at, Node cell) {
            table.note(at).filter(_ -> table.columns().get(at.column()).isResult()).map(GridListener::card)
                    .ifPresentOrElse(content -> Cards.show(cell, content), context.inspect());
        }

        private static Region card(String text) {
            VBox content = new VBox(Labels.wrapped(text));
            content.getStyleClass().add("explanation");
            content.setPrefWidth(CARD_WIDTH);
            return content;
        }

        @Override
        public Kind kind(int row) {
            return context.session().design().topology().find(table.objects(row).getFirst())
                    .map(element -> Kinds.of(element, context.session().facts())).orElse(Kind.UNMODELLED);
        }

        @Override
        public void selected(CellRange range) {
            selecting = true;
            try {
                context.selection().set(IntStream.rangeClosed(range.top(), Math.min(range.bottom(), table.rowCount() - 1))
                        .mapToObj(row -> table.objects(row).getFirst()).toList());
            } finally {
                selecting = false;
            }
            if (source.opensInspector()) {
                context.inspect().run();
            }
            showMessages();
        }

        @Override
        public boolean isSelected(int row) {
            return table.objects(row).stream().anyMatch(context.selection()::contains);
        }

        @Override
        public boolean endsGroup(int row) {
            return table.endsGroup(row);
        }

        @Override
        public String addText() {
            return "Add " + table.noun();
        }
    }
}
