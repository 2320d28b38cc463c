package org.quorate.compose.fencing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.work.Lazy;
import org.quorate.compose.fencing.Coverage.Failure;
import org.quorate.compose.table.Table;
import org.quorate.compose.table.TableEdit;
import org.quorate.text.Names;

/// A fencing setup as a table: one row per node, the values that its levels need, and its coverage.
public final class FencingTable implements Table<FencingTable> {

    private static final int NODE_WIDTH = 120;
    private static final int LETTER_WIDTH = 7;

    private final FencingSetup setup;
    private final Optional<Coverage> coverage;
    private final List<LevelColumn> values;

    /// Once a PDU lacks its address, the address columns stay, so that cells do not move while the user types.
    private final boolean pduAddresses;

    private final Lazy<Map<List<Object>, List<Node>>> holders = new Lazy<>(this::findHolders);

    record LevelColumn(PlannedLevel level, ValueColumn column) {}

    private FencingTable(FencingSetup setup, Optional<Coverage> coverage, boolean pduAddresses) {
        this.setup = setup;
        this.coverage = coverage;
        this.pduAddresses = pduAddresses;
        values = setup.levels().stream()
                .flatMap(level -> ValueColumn.of(level, setup, pduAddresses).map(column -> new LevelColumn(level, column))).toList();
    }

    public static FencingTable of(FencingSetup setup) {
        return new FencingTable(setup, Optional.empty(), false).showing(setup);
    }

    /// The table of another setup. The coverage stays until it is replaced.
    public FencingTable showing(FencingSetup other) {
        return new FencingTable(other, coverage, pduAddresses || other.nodes().stream().map(other::values)
                .anyMatch(each -> each.outlets().isEmpty()
                        || each.outlets().stream().anyMatch(outlet -> other.pduAddress(outlet.pdu()).isEmpty())));
    }

    public FencingTable with(Coverage predicted) {
        return new FencingTable(setup, Optional.of(predicted), pduAddresses);
    }

    public FencingTable withoutCoverage() {
        return new FencingTable(setup, Optional.empty(), pduAddresses);
    }

    public FencingSetup setup() {
        return setup;
    }

    public Optional<Coverage> coverage() {
        return coverage;
    }

    @Override
    public List<Column> columns() {
        return Stream.of(Stream.of(Column.text("name", "Node", NODE_WIDTH)), values.stream().map(each -> each.column().heading()),
                Stream.of(Failure.values())
                        .map(failure -> Column.result(failure.name(), failure.title(), LETTER_WIDTH * (failure.title().length() + 3))))
                .flatMap(Function.identity()).toList();
    }

    @Override
    public int rowCount() {
        return setup.nodes().size();
    }

    /// The failure that a coverage column is for.
    public Optional<Failure> failure(int column) {
        return column > values.size() ? Optional.of(Failure.ALL.get(column - values.size() - 1)) : Optional.empty();
    }

    @Override
    public Cell cell(Position at) {
        Node node = setup.nodes().get(at.row());
        if (at.column() == 0) {
            return Cell.readOnly(node.name(), setup.isLocked(node) ? State.INACTIVE : State.PLAIN);
        }
        return failure(at.column()).map(failure -> coverage.flatMap(all -> all.cell(node, failure)).map(this::result)
                .orElseGet(() -> Cell.readOnly("…", State.UNKNOWN))).orElseGet(() -> value(values.get(at.column() - 1), node));
    }

    @Override
    public Optional<String> note(Position at) {
        Node node = setup.nodes().get(at.row());
        Optional<Failure> failure = failure(at.column());
        if (failure.isPresent()) {
            return coverage.flatMap(all -> all.cell(node, failure.get()))
                    .map(cell -> "If " + failure.get().clause(node) + ": " + String.join(" ", cell.reasons()));
        }
        if (setup.isLocked(node)) {
            return Optional.of(node.name() + " has custom fencing levels. Override them in Set up fencing.");
        }
        return Optional.of(at.column() - 1).filter(index -> index >= 0).map(index -> values.get(index).column())
                .filter(column -> sharing(column, node).size() > 1).map(column -> "%s have the same %s."
                        .formatted(Names.listed(sharing(column, node).stream().map(Node::name).toList(), 3), column.kind().noun()));
    }

    @Override
    public boolean continuesSeries(Position at) {
        return at.row() > 0 && at.column() > 0 && failure(at.column()).isEmpty()
                && values.get(at.column() - 1).column().countsUp(setup, setup.nodes().get(at.row() - 1), setup.nodes().get(at.row()));
    }

    private Cell value(LevelColumn each, Node node) {
        ValueColumn column = each.column();
        if (!setup.applies(each.level().method(), node)) {
            return Cell.readOnly("", State.INACTIVE);
        }
        String text = column.text(setup, node);
        if (setup.isLocked(node) || !column.isEditable(setup, node)) {
            return Cell.readOnly(text, State.INACTIVE);
        }
        State state = isMissing(each, node) ? State.MISSING : sharing(column, node).size() > 1 ? State.ERROR : State.PLAIN;
        return new Cell(text, state, true, column.hint(setup, node));
    }

    private Cell result(Coverage.Cell cell) {
        String level = cell.level().map(index -> "Level " + index).orElse(setup.levels().size() == 1 ? "Level 1" : "Fenced");
        return switch (cell.status()) {
            case FENCED -> Cell.readOnly(level, switch (cell.kind()) {
                case WORKS -> State.GOOD;
                case CONDITIONAL, UNKNOWN -> State.OPEN;
                case IMPOSSIBLE -> State.ERROR;
            });
            case LEVEL_SKIPPED -> Cell.readOnly(level, State.WARNING);
            case NOT_FENCED -> Cell.readOnly("Not fenced", State.ERROR);
            case UNKNOWN -> Cell.readOnly("Unknown", State.UNKNOWN);
            case NOT_APPLICABLE -> Cell.readOnly("No BMC", State.UNKNOWN);
        };
    }

    @Override
    public TableEdit<FencingTable> with(List<Value> entered) {
        return TableEdit.oneByOne(this, entered, (table, value) -> table.with(value.at(), value.text()));
    }

    /// @throws IllegalArgumentException if the text is no value for the cell
    public FencingTable with(Position at, String text) {
        return new FencingTable(values.get(at.column() - 1).column().with(setup, setup.nodes().get(at.row()), text), coverage,
                pduAddresses);
    }

    List<LevelColumn> valueColumns() {
        return values;
    }

    boolean isMissing(LevelColumn each, Node node) {
        return !setup.isLocked(node) && each.column().text(setup, node).isEmpty() && each.column().isEditable(setup, node)
                && each.column().isRequired(setup, node) && setup.isIncomplete(each.level(), node);
    }

    /// All nodes that have the same value as this node, where no two may.
    List<Node> sharing(ValueColumn column, Node node) {
        return column.uniqueKey(setup, node).map(key -> holders.get().getOrDefault(key, List.of())).orElse(List.of());
    }

    private Map<List<Object>, List<Node>> findHolders() {
        Map<List<Object>, List<Node>> found = new HashMap<>();
        for (Node node : setup.allNodes()) {
            values.stream().flatMap(each -> each.column().uniqueKey(setup, node).stream()).distinct()
                    .forEach(key -> found.computeIfAbsent(key, _ -> new ArrayList<>()).add(node));
        }
        return found;
    }
}
