package org.quorate.compose.table;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.quorate.compose.table.TableEdit.Rejection;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.ElementId;

/// A table as the user sees it: filtered, grouped, with the chosen columns, flagged by findings, and read-only in what-if.
public final class VisibleTable implements DesignTable {

    private final DesignTable whole;
    private final TableOptions options;
    private final List<Integer> rows;
    private final CellFindings findings;
    private final Optional<StepCells> step;
    private final Optional<Integer> groupColumn;
    private final List<Column> columns = new ArrayList<>();

    /// For each column, its index in the whole table. The columns of what-if count down from -1.
    private final List<Integer> sources = new ArrayList<>();

    private VisibleTable(DesignTable whole, TableOptions options, List<Integer> rows, CellFindings findings, Optional<StepCells> step) {
        this.whole = whole;
        this.options = options;
        this.rows = rows;
        this.findings = findings;
        this.step = step;
        groupColumn = RowChoice.groupColumn(whole, options);
        for (int index = 0; index < whole.columns().size(); index++) {
            if (index == 0 || options.shows(whole.columns().get(index)) || groupColumn.equals(Optional.of(index))) {
                columns.add(whole.columns().get(index));
                sources.add(index);
            }
        }
        if (step.isPresent() && whole.hasStates()) {
            columns.addAll(1, StepCells.COLUMNS);
            sources.addAll(1, IntStream.range(0, StepCells.COLUMNS.size()).mapToObj(index -> -1 - index).toList());
        }
    }

    public static VisibleTable of(DesignTable whole, TableOptions options) {
        return new VisibleTable(whole, options, RowChoice.of(whole, options), CellFindings.NONE, Optional.empty());
    }

    public VisibleTable withOptions(TableOptions other) {
        return new VisibleTable(whole, other, RowChoice.of(whole, other), findings, step);
    }

    /// The table after a change of the design. The filter and the grouping are not applied again.
    public VisibleTable showing(DesignTable changed) {
        boolean all = options.filter().isEmpty() && groupColumn.isEmpty();
        return new VisibleTable(changed, options, all ? RowChoice.of(changed, options) : RowChoice.kept(whole, rows, changed), findings,
                step);
    }

    public VisibleTable withFindings(CellFindings other) {
        return new VisibleTable(whole, options, rows, other, step);
    }

    /// @param other empty: what-if is off
    public VisibleTable withStep(Optional<StepCells> other) {
        return new VisibleTable(whole, options, rows, findings, other);
    }

    public DesignTable whole() {
        return whole;
    }

    public TableOptions options() {
        return options;
    }

    /// The rows that show any of the objects.
    public List<Integer> rowsOf(Collection<ElementId> ids) {
        Set<ElementId> wanted = Set.copyOf(ids);
        return IntStream.range(0, rowCount()).filter(row -> objects(row).stream().anyMatch(wanted::contains)).boxed().toList();
    }

    public boolean endsGroup(int row) {
        return row + 1 < rowCount() && groupColumn.filter(column -> !whole.cell(new Position(rows.get(row), column)).text()
                .equals(whole.cell(new Position(rows.get(row + 1), column)).text())).isPresent();
    }

    /// The position of a cell in the whole table; empty for a column of what-if.
    private Optional<Position> inWhole(Position at) {
        int row = at.row() < rows.size() ? rows.get(at.row()) : whole.rowCount() + at.row() - rows.size();
        return Optional.of(new Position(row, sources.get(at.column()))).filter(source -> source.column() >= 0);
    }

    @Override
    public Design design() {
        return whole.design();
    }

    @Override
    public String noun() {
        return whole.noun();
    }

    @Override
    public List<ElementId> objects(int row) {
        return whole.objects(rows.get(row));
    }

    @Override
    public List<Column> columns() {
        return columns;
    }

    @Override
    public int rowCount() {
        return rows.size();
    }

    @Override
    public Cell cell(Position at) {
        return inWhole(at).map(source -> {
            Cell cell = whole.cell(source);
            State state = cell.state() == State.ERROR || cell.state() == State.MISSING || step.isPresent() ? cell.state()
                    : findings.at(whole, source).map(finding -> finding.severity() == Severity.ERROR ? State.ERROR : State.WARNING)
                            .orElse(cell.state());
            return new Cell(cell.text(), state, cell.editable() && step.isEmpty(), cell.hint());
        }).orElseGet(() -> step.orElseThrow().of(objects(at.row()).getFirst()).get(-1 - sources.get(at.column())));
    }

    /// Returns the whole table, whose rows and columns are chosen again by [#showing]. Rejections have the visible positions.
    @Override
    public TableEdit<DesignTable> with(List<Value> values) {
        if (step.isPresent()) {
            return new TableEdit<>(whole, values.stream().map(value -> Rejection.of(value, "Leave what-if mode to edit.")).toList());
        }
        TableEdit<DesignTable> edit =
                whole.with(values.stream().map(value -> new Value(inWhole(value.at()).orElseThrow(), value.text())).toList());
        return new TableEdit<>(edit.table(), edit.rejected().stream().map(each -> new Rejection(new Position(
                each.at().row() < whole.rowCount() ? rows.indexOf(each.at().row()) : rows.size() + each.at().row() - whole.rowCount(),
                sources.indexOf(each.at().column())), each.text(), each.reason())).toList())
                .assuming(edit.assumed());
    }

    @Override
    public Optional<String> nextName() {
        return step.isPresent() ? Optional.empty() : whole.nextName();
    }

    @Override
    public List<String> choices(Position at) {
        return inWhole(at).map(whole::choices).orElse(List.of());
    }

    @Override
    public Optional<String> note(Position at) {
        return inWhole(at).flatMap(source -> {
            Optional<String> own = whole.note(source);
            return whole.cell(source).state() == State.ERROR && own.isPresent() ? own
                    : findings.at(whole, source).map(Finding::message).or(() -> own);
        });
    }

    @Override
    public int depth(int row) {
        return groupColumn.isPresent() ? 0 : whole.depth(rows.get(row));
    }
}
