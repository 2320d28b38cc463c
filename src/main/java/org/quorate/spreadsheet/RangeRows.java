package org.quorate.spreadsheet;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.quorate.compose.hosts.RangeRow;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.spreadsheet.Sheet.Line;
import org.quorate.spreadsheet.TableWords.Word;
import org.quorate.text.NameRanges;

/// Replaces a row whose name is a range with one row per name. The rows keep the number of their line.
final class RangeRows {

    private static final Pattern BETWEEN_MEMBERS = Pattern.compile("\\s(?:and|[/+&])\\s|[/+&](?![^\\[]*\\])");

    private final ColumnMapping mapping;
    private final SheetProblems problems;
    private final Predicate<String> exists;
    private final DashRanges dashes;
    private final int nameAt;

    private RangeRows(ColumnMapping mapping, Predicate<String> exists, SheetProblems problems) {
        this.exists = exists;
        this.mapping = mapping;
        this.problems = problems;
        dashes = new DashRanges(mapping, exists, problems);
        nameAt = mapping.namePosition();
    }

    /// @param room how many rows the earlier tables of the sheet have left
    /// @throws UnusableFileException at the first line that exceeds the room
    static TableChoices expanded(TableChoices table, int room, Predicate<String> exists, SheetProblems problems)
            throws UnusableFileException {
        Sheet sheet = table.sheet();
        RangeRows ranges = new RangeRows(table.mapping(), exists, problems);
        RowShape shape = new RowShape(table.mapping());
        List<Line> rows = new ArrayList<>();
        boolean isUsable = sheet.errors().isEmpty();
        for (Line line : sheet.rows()) {
            boolean isExcluded = !table.lines().getOrDefault(line.number(), !line.hidden());
            boolean isRead = ranges.nameAt >= 0 && isUsable && !isExcluded && ranges.mayListSeveral(line)
                    && shape.problem(line).isEmpty() && !Remarks.isRemark(sheet, line, ranges.nameAt);
            rows.addAll(isRead ? ranges.rows(line) : List.of(line));
            if (rows.size() > room && isUsable) {
                throw Sheet.unusable(sheet.source().place(), line.number(),
                        "With its ranges, the sheet exceeds the limit of %d rows. Split it.".formatted(Sheet.MOST_ROWS));
            }
        }
        Sheet expanded = new Sheet(sheet.source(), sheet.heading(), sheet.header(), rows, sheet.notes());
        return table.withMapping(new ColumnMapping(expanded, table.mapping().targets()));
    }

    private boolean mayListSeveral(Line line) {
        return line.cells().stream().anyMatch(RangeRows::resemblesRange) || listsMembers() || dashes.occurIn(line);
    }

    private static boolean resemblesRange(String cell) {
        return NameRanges.occurIn(cell) || cell.contains("..");
    }

    /// Whether the names of a pair share one cell.
    private boolean listsMembers() {
        return Word.PAIR_MEMBERS.matches(mapping.sheet().title(nameAt)) && mapping.pairPosition() >= 0;
    }

    private List<Line> rows(Line line) {
        List<String> names;
        try {
            names = names(dashes.name(line));
        } catch (IllegalArgumentException invalid) {
            problems.cell(Severity.ERROR, line, nameAt, String.valueOf(invalid.getMessage()));
            return List.of();
        }
        String name = line.cell(nameAt);
        if (names.equals(List.of(name)) && resemblesRange(name) && !exists.test(name)) {
            problems.note(Severity.WARNING, line, nameAt,
                    "is read as one name. For several machines, write a range such as node1..node3 or node[1-3].");
        }
        List<List<String>> columns = new ArrayList<>();
        for (int at = 0; at < line.cells().size(); at++) {
            columns.add(at == nameAt ? names : values(line, at, names.size()));
        }
        List<Line> rows = new ArrayList<>();
        for (int row = 0; row < names.size(); row++) {
            int index = row;
            rows.add(line.withCells(columns.stream().map(column -> column.get(index)).toList()));
        }
        return rows;
    }

    private List<String> names(String cell) {
        if (listsMembers() && !TableWords.BUNDLED.isUnknown(cell) && !exists.test(cell)) {
            return NameRanges.list(BETWEEN_MEMBERS.matcher(cell).replaceAll(","), exists);
        }
        return RangeRow.names(cell, exists);
    }

    /// The value of a cell for each name.
    private List<String> values(Line line, int at, int count) {
        String cell = line.cell(at);
        Target target = mapping.targets().get(at);
        List<String> addresses = target.isOwnAddress() ? AddressLists.read(cell) : List.of();
        if (addresses.size() == count) {
            return addresses;
        }
        try {
            return target.isUsed() ? RangeRow.values(dashes.value(line, at, count), count, exists) : Collections.nCopies(count, cell);
        } catch (IllegalArgumentException invalid) {
            if (target.equals(Target.UPLINK)) {
                // A switch can have several uplinks.
                return Collections.nCopies(count, cell);
            }
            problems.cell(Severity.ERROR, line, at, String.valueOf(invalid.getMessage()));
            return Collections.nCopies(count, "");
        }
    }
}
