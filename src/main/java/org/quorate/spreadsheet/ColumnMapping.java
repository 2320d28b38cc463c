package org.quorate.spreadsheet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.compose.hosts.MachineColumn;
import org.quorate.compose.hosts.MachineField;
import org.quorate.compose.hosts.MachineKind;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.spreadsheet.TableWords.Header;

/// Assigns the columns of a sheet to those of the host or VM table.
///
/// @param targets one per header; empty: the column is ignored
public record ColumnMapping(Sheet sheet, List<Optional<MachineColumn>> targets) {

    public ColumnMapping {
        targets = List.copyOf(targets);
    }

    /// Recognises the usual headers. A repeated header is for the next link or power supply. Without a number of its own, an outlet,
    /// feed or switch belongs to the PDU or address before it.
    public static ColumnMapping of(Sheet sheet) {
        List<String> titles = sheet.header().cells();
        List<Optional<MachineColumn>> targets = new ArrayList<>();
        for (String title : titles) {
            long repeated = titles.subList(0, targets.size()).stream().filter(title::equalsIgnoreCase).count();
            targets.add(TableWords.BUNDLED.header(title)
                    .map(header -> new MachineColumn(header.field(), header.index().orElseGet(() -> index(header, repeated, targets))))
                    .filter(column -> column.index() < MachineColumn.MOST));
        }
        return new ColumnMapping(sheet, targets);
    }

    private static int index(Header header, long repeated, List<Optional<MachineColumn>> earlier) {
        MachineField field = header.field();
        if (!field.isPerLink() && !field.isPerSupply()) {
            return 0;
        }
        MachineField leader = field.isPerLink() ? MachineField.ADDRESS : MachineField.PDU;
        return earlier.reversed().stream().flatMap(Optional::stream).filter(column -> column.field() == leader && field != leader)
                .findFirst().filter(column -> !earlier.contains(Optional.of(new MachineColumn(field, column.index()))))
                .filter(column -> column.index() <= repeated
                        || earlier.getLast().filter(last -> last.index() == column.index()).isPresent())
                .map(MachineColumn::index).orElse((int) repeated);
    }

    /// Every column that a header can be assigned to.
    public static List<MachineColumn> choices(int links, int supplies) {
        return Stream.of(MachineKind.values()).flatMap(kind -> MachineColumn.all(kind, links, supplies).stream())
                .filter(column -> column.field() != MachineField.FENCING).distinct().toList();
    }

    /// The positions of a header, whatever its letter case and punctuation.
    public List<Integer> positions(String header) {
        return IntStream.range(0, targets.size())
                .filter(at -> TableWords.key(sheet.header().cell(at)).equals(TableWords.key(header))).boxed().toList();
    }

    /// Another header that had this target is then ignored.
    public ColumnMapping with(int position, Optional<MachineColumn> target) {
        return new ColumnMapping(sheet, IntStream.range(0, targets.size())
                .mapToObj(at -> at == position ? target : targets.get(at).filter(other -> !target.equals(Optional.of(other)))).toList());
    }

    /// The headers that are not assigned.
    public List<String> ignored() {
        return IntStream.range(0, targets.size()).filter(at -> targets.get(at).isEmpty()).mapToObj(sheet.header()::cell)
                .filter(title -> !title.isEmpty()).toList();
    }

    /// The first value of each column. Passwords, and rows in which one may have moved, are omitted.
    public List<String> examples() {
        RowShape shape = new RowShape(this);
        List<Sheet.Line> rows = sheet.rows().stream().filter(row -> shape.problem(row).isEmpty()).toList();
        List<Integer> secrets = sheet.secretColumns();
        return IntStream.range(0, targets.size()).mapToObj(at -> secrets.contains(at) ? ""
                : rows.stream().map(row -> row.cell(at)).flatMap(String::lines).findFirst().orElse("")).toList();
    }

    /// Only the table of VMs has the columns Fixed host and Cloud zone.
    public MachineKind kind() {
        return position(MachineField.RUNS_ON) < 0 && position(MachineField.ZONE) < 0 ? MachineKind.HOST : MachineKind.VM;
    }

    /// -1 if no header is assigned to the field.
    int position(MachineField field) {
        return targets.indexOf(Optional.of(MachineColumn.of(field)));
    }

    /// Why no row can be imported with this mapping.
    public List<FileProblem> problems() {
        List<FileProblem> problems = new ArrayList<>();
        Sheet.Line header = sheet.header();
        if (position(MachineField.NAME) < 0) {
            problems.add(new FileProblem(Severity.ERROR, header.number(), 0,
                    "No column contains the names. Add a header row with Name, or map a header of this row to Name."));
        }
        for (int at = 0; at < targets.size(); at++) {
            int first = targets.indexOf(targets.get(at));
            if (targets.get(at).isPresent() && first < at) {
                problems.add(new FileProblem(Severity.ERROR, header.number(), at + 1,
                        "The columns \"%s\" and \"%s\" both mean %s. Map one of them to another column, or ignore it."
                                .formatted(header.cell(first), header.cell(at), targets.get(at).get().title())));
            }
        }
        return problems;
    }
}
