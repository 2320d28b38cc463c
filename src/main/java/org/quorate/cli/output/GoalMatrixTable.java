package org.quorate.cli.output;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.drawing.goals.GoalTable;
import org.quorate.simulate.goal.ClusterRows;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalColumn;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalRow;
import org.quorate.simulate.goal.GoalService;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.text.Count;
import org.quorate.text.Groups;
import org.quorate.text.Ranges;
import org.quorate.text.WordWrap;

/// Prints the table of services and kinds of failure, with one row for each kind of service. `--verbose` adds the worst failure and the
/// verdict of each cell. Columns that do not fit continue in a further table.
///
/// @param harmless the columns that a line below the table replaces
record GoalMatrixTable(Facts facts, GoalMatrix matrix, TextOutput out, List<GoalColumn> harmless) {

    private static final int MOST_ROWS = 8;
    private static final int MOST_NAMES = 3;
    private static final int GAP = 2;
    private static final int WIDE_LABEL = 32;
    private static final int NARROW_LABEL = 16;
    private static final String ACCEPTED_MARK = "*";

    /// One line of the table.
    private record Line(String label, Function<GoalColumn, String> cell) {
    }

    GoalMatrixTable(Facts facts, GoalMatrix matrix, TextOutput out) {
        this(facts, matrix, out, List.of());
    }

    /// Omits the columns without any outage if that saves a further table.
    void print() {
        List<GoalColumn> omitted = shownColumns().stream().filter(this::isHarmless).toList();
        GoalMatrixTable shorter = new GoalMatrixTable(facts, matrix, out, omitted);
        boolean savesTable = !out.isVerbose() && !shorter.shownColumns().isEmpty() && shorter.tableCount() < tableCount();
        (savesTable ? shorter : this).printTables();
    }

    private boolean isHarmless(GoalColumn column) {
        boolean keepsQuorum = !column.failures().isEmpty() && column.withoutQuorum().isEmpty()
                && !ClusterRows.isRequiredDuringMaintenance(matrix, column.kind());
        return keepsQuorum && matrix.cells().stream().filter(cell -> cell.kind() == column.kind()).allMatch(GoalCell::isHarmless);
    }

    private int tableCount() {
        return blocks(fittingLines(kindsOfService().stream().limit(MOST_ROWS).toList())).size();
    }

    private void printTables() {
        List<List<GoalRow>> kinds = kindsOfService();
        int shown = out.isVerbose() ? kinds.size() : Math.min(kinds.size(), MOST_ROWS);
        List<Line> lines = fittingLines(kinds.subList(0, shown));
        out.paragraph();
        if (!out.isVerbose()) {
            out.line("Longest outage after each kind of failure:");
        }
        for (List<GoalColumn> columns : blocks(lines)) {
            if (columns.getFirst() != shownColumns().getFirst()) {
                out.paragraph();
            }
            printTable(lines, columns);
        }
        if (!harmless.isEmpty()) {
            List<String> words = harmless.stream().map(column -> column.kind().word()).toList();
            out.line("No outage, and quorum is kept, after these failures: %s.".formatted(String.join(", ", words)));
        }
        if (!out.isVerbose() && matrix.cells().stream().anyMatch(cell -> cell.is(GoalVerdict.ACCEPTED))) {
            out.line(Style.DIM, ACCEPTED_MARK + " This misses a goal, and the design accepts the risk.");
        }
        if (shown < kinds.size()) {
            int hidden = kinds.stream().skip(shown).flatMap(List::stream).mapToInt(row -> row.services().size()).sum();
            out.line(Style.DIM, "Use --verbose to list %s.".formatted(Count.of(hidden, "more service")));
        }
        List<String> absent = matrix.columns().stream().filter(column -> !isShown(column)).map(column -> column.kind().word()).toList();
        if (!absent.isEmpty()) {
            out.line(Style.DIM,
                    "Not simulated, because the design specifies no objects for these failures: %s.".formatted(String.join(", ", absent)));
        }
    }

    /// Groups the services of one type for which the table would show the same, whatever their names. The worst come first.
    private List<List<GoalRow>> kindsOfService() {
        List<GoalRow> rows = matrix.rows().stream().sorted(Comparator.comparing(GoalMatrixTable::verdict)).toList();
        if (out.isVerbose()) {
            return rows.stream().map(List::of).toList();
        }
        return Groups.of(rows, this::typeAndCells);
    }

    private List<String> typeAndCells(GoalRow row) {
        List<String> texts = new ArrayList<>(List.of(row.services().getFirst().type()));
        for (Line line : linesOf(row, "")) {
            shownColumns().stream().map(line.cell()).forEach(texts::add);
        }
        return texts;
    }

    private static GoalVerdict verdict(GoalRow row) {
        return row.cells().stream().flatMap(cell -> cell.verdict().stream()).min(Comparator.naturalOrder()).orElse(GoalVerdict.MET);
    }

    /// Shortens and wraps the names if they would push columns into a further table.
    private List<Line> fittingLines(List<List<GoalRow>> kinds) {
        List<Line> lines = lines(kinds, WIDE_LABEL);
        int room = out.width();
        for (GoalColumn column : shownColumns()) {
            room -= width(lines, column);
        }
        if (out.isVerbose() || labelWidth(lines) <= room) {
            return lines;
        }
        List<Line> narrow = lines(kinds, Math.max(1, room));
        return labelWidth(narrow) <= room ? narrow : lines(kinds, NARROW_LABEL);
    }

    /// @param room the columns for the names of the services
    private List<Line> lines(List<List<GoalRow>> kinds, int room) {
        List<Line> lines = new ArrayList<>(List.of(new Line("SERVICE", column -> column.kind().word().toUpperCase(Locale.ROOT))));
        for (List<GoalRow> kind : kinds) {
            List<String> label = label(kind, room);
            List<Line> own = new ArrayList<>(linesOf(kind.getFirst(), label.getFirst()));
            own.addAll(1, label.stream().skip(1).map(names -> new Line(names, _ -> " ")).toList());
            lines.addAll(own);
        }
        ClusterRows cluster = new ClusterRows(facts);
        lines.add(new Line(cluster.quorumHeading().value(), column -> cluster.quorum(column, matrix).value()));
        lines.add(new Line("  maintenance",
                column -> ClusterRows.isRequiredDuringMaintenance(matrix, column.kind()) ? "not included" : ""));
        if (out.isVerbose()) {
            lines.add(new Line(cluster.fencingHeading().value(), column -> cluster.fencing(column).value()));
        }
        return lines.stream().filter(line -> hasText(line, shownColumns())).toList();
    }

    /// Without `--verbose`, the lines below the first have text only if something needs attention.
    private List<Line> linesOf(GoalRow row, String label) {
        List<Line> lines = new ArrayList<>(List.of(new Line(label, column -> value(row.cell(column.kind())))));
        if (out.isVerbose()) {
            lines.add(new Line("  failure", column -> failure(row.cell(column.kind()))));
            lines.add(new Line("  only after", column -> row.cell(column.kind()).worst().map(GoalMatrixTable::preparation).orElse("")));
        }
        lines.add(new Line("  data", column -> row.cell(column.kind()).mayLoseData() ? "may be lost" : ""));
        lines.add(new Line("  afterwards", column -> row.cell(column.kind()).manualSteps().isEmpty() ? "" : GoalTable.MANUAL));
        lines.add(new Line("  goal", column -> goal(row.cell(column.kind()))));
        return lines;
    }

    private List<String> label(List<GoalRow> kind, int room) {
        String whole = kind.stream().map(GoalRow::label).collect(Collectors.joining(", "));
        if (out.isVerbose() || (kind.size() == 1 && whole.length() <= room)) {
            return List.of(whole);
        }
        List<String> parts = new ArrayList<>();
        for (GoalRow row : kind) {
            List<String> names = names(row);
            parts.addAll(Ranges.range(names).filter(_ -> names.size() > 1).map(List::of).orElse(names));
        }
        if (parts.size() > MOST_NAMES) {
            return List.of(Ranges.compact(kind.stream().flatMap(row -> names(row).stream()).toList()));
        }
        return WordWrap.lines(String.join(", ", parts), room);
    }

    private static List<String> names(GoalRow row) {
        return row.services().stream().map(GoalService::name).toList();
    }

    private String value(GoalCell cell) {
        return cell.value() + (!out.isVerbose() && cell.is(GoalVerdict.ACCEPTED) ? ACCEPTED_MARK : "");
    }

    private static String failure(GoalCell cell) {
        return cell.worst().map(trial -> trial.failure().label()).orElseGet(cell::detail);
    }

    /// Returns the first event that precedes the failure, in the words of `simulate`.
    private static String preparation(GoalTrial trial) {
        List<String> events = trial.preparation();
        return events.isEmpty() ? "" : events.getFirst() + (events.size() > 1 ? ", …" : "");
    }

    private String goal(GoalCell cell) {
        if (cell.isConditional()) {
            return "met if…";
        }
        if (cell.is(GoalVerdict.NOT_MET)) {
            return "NOT MET";
        }
        String spare = cell.tightMargin().map(margin -> ", " + margin.text()).orElse("");
        boolean needsAttention = !spare.isEmpty() || cell.is(GoalVerdict.UNKNOWN);
        return out.isVerbose() || needsAttention ? cell.verdict().map(GoalVerdict::text).orElse("") + spare : "";
    }

    private List<GoalColumn> shownColumns() {
        return matrix.columns().stream().filter(column -> isShown(column) && !harmless.contains(column)).toList();
    }

    private boolean isShown(GoalColumn column) {
        return !column.failures().isEmpty() || matrix.required().stream().anyMatch(cell -> cell.kind() == column.kind());
    }

    private static int labelWidth(List<Line> lines) {
        return lines.stream().mapToInt(line -> line.label().length()).filter(TextTable::widensColumn).max().orElse(0);
    }

    private static int width(List<Line> lines, GoalColumn column) {
        return GAP + lines.stream().mapToInt(line -> line.cell().apply(column).length()).max().orElse(0);
    }

    private static boolean hasText(Line line, List<GoalColumn> columns) {
        return !columns.stream().map(line.cell()).allMatch(String::isEmpty);
    }

    private List<List<GoalColumn>> blocks(List<Line> lines) {
        int room = out.width() - labelWidth(lines);
        List<List<GoalColumn>> blocks = new ArrayList<>();
        int left = 0;
        for (GoalColumn column : shownColumns()) {
            int width = width(lines, column);
            if (width > left) {
                blocks.add(new ArrayList<>());
                left = room;
            }
            blocks.getLast().add(column);
            left -= width;
        }
        return blocks;
    }

    private void printTable(List<Line> lines, List<GoalColumn> columns) {
        List<String[]> rows = lines.stream().filter(line -> hasText(line, columns))
                .map(line -> Stream.concat(Stream.of(line.label()), columns.stream().map(line.cell())).toArray(String[]::new)).toList();
        TextTable table = new TextTable(rows.getFirst());
        rows.stream().skip(1).forEach(table::row);
        table.print(out);
    }
}
