package org.quorate.spreadsheet;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.compose.hosts.MachineColumn;
import org.quorate.compose.hosts.MachineEdit;
import org.quorate.compose.hosts.MachineEdit.Refused;
import org.quorate.compose.hosts.MachineField;
import org.quorate.compose.hosts.MachineKind;
import org.quorate.compose.hosts.MachineTable;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.FencingLevel;
import org.quorate.model.Term;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// The result of merging a sheet into a design by name. Nothing is deleted.
///
/// @param design   with every value that has no error; the same instance if nothing has changed
/// @param problems errors for invalid values, and warnings for valid ones that were skipped
public record SheetImport(Design before, Design design, MachineKind kind, List<FileProblem> problems) {

    public SheetImport {
        problems = List.copyOf(problems);
    }

    /// A new row, or the changed cells of an existing one.
    public record RowChange(String name, boolean added, List<CellChange> cells) {

        public RowChange {
            cells = List.copyOf(cells);
        }
    }

    public record CellChange(MachineColumn column, String before, String after) {}

    public static SheetImport of(Design design, Facts facts, ColumnMapping mapping, MachineKind kind) {
        if (!mapping.problems().isEmpty()) {
            return new SheetImport(design, design, kind, mapping.problems());
        }
        SheetRows rows = new SheetRows(mapping, MachineTable.of(design, facts, kind), kind);
        MachineEdit edit = MachineEdit.of(design, facts, kind, rows.rows(), MachineEdit.Source.FILE);
        Map<List<Object>, List<Refused>> byCause = edit.refused().stream().collect(Collectors.groupingBy(
                each -> List.of(each.column(), each.reason()), LinkedHashMap::new, Collectors.toList()));
        return new SheetImport(design, edit.design(), kind, Stream.of(mapping.sheet().notes().stream(), rows.problems().stream(),
                byCause.values().stream().map(same -> problem(same, rows, mapping))).flatMap(Function.identity())
                .sorted(Comparator.comparingInt(FileProblem::line)).toList());
    }

    private static FileProblem problem(List<Refused> same, SheetRows rows, ColumnMapping mapping) {
        Refused first = same.getFirst();
        Sheet.Line line = rows.line(first.row());
        int at = mapping.targets().indexOf(Optional.of(first.column()));
        List<String> others = same.stream().skip(1).map(each -> Integer.toString(rows.line(each.row()).number())).toList();
        // An invalid value can be a password in the wrong column.
        boolean mayQuote = mapping.sheet().secretColumns().isEmpty();
        String value = mayQuote ? " \"" + line.cell(at).replaceFirst("(?s)^(.{60}).+", "$1…") + "\"" : "";
        return new FileProblem(first.invalid() ? Severity.ERROR : Severity.WARNING, line.number(), at + 1,
                "%s%s %s. %s%s".formatted(mapping.sheet().header().cell(at), value,
                        first.invalid() ? "cannot be imported" : "was skipped", first.reason(), others.isEmpty() ? ""
                                : " The same applies to %s %s.".formatted(Count.form(others.size(), "line", "lines"),
                                        Names.listed(others, 5))));
    }

    public boolean hasErrors() {
        return problems.stream().anyMatch(problem -> problem.severity() == Severity.ERROR);
    }

    /// In the order of the table, which keeps its rows and appends new ones.
    public List<RowChange> changes() {
        MachineTable old = MachineTable.of(before, Facts.of(before.topology()), kind);
        MachineTable now = MachineTable.of(design, Facts.of(design.topology()), kind);
        return IntStream.range(0, now.rowCount()).mapToObj(row -> new RowChange(now.text(row, MachineColumn.of(MachineField.NAME)),
                row >= old.rowCount(), now.fields().stream().skip(1)
                        .map(column -> new CellChange(column, row < old.rowCount() ? old.text(row, column) : "", now.text(row, column)))
                        .filter(cell -> !cell.before().equals(cell.after())).toList()))
                .filter(change -> !change.cells().isEmpty()).toList();
    }

    /// Counts the new objects, as in `40 hosts and 4 racks`; empty if there are none.
    public String added() {
        Map<Term, Long> counts =
                design.topology().elements().stream().filter(element -> !before.topology().elements().contains(element.id()))
                        .collect(Collectors.groupingBy(element -> Term.of(element) == Term.CONNECTION ? Term.REMOTE_NODE : Term.of(element),
                                LinkedHashMap::new, Collectors.counting()));
        return Names.listed(
                counts.entrySet().stream().map(each -> each.getKey().counted(each.getValue())).toList());
    }

    /// The existing fence devices and levels that follow the new values.
    public List<String> changedFencing() {
        return Stream.<Element>concat(before.topology().fenceDevices(), before.topology().all(FencingLevel.class))
                .filter(old -> !design.topology().find(old.id()).equals(Optional.of(old))).map(Element::name).toList();
    }
}
