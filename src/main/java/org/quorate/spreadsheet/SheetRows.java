package org.quorate.spreadsheet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.compose.hosts.CellValues;
import org.quorate.compose.hosts.MachineColumn;
import org.quorate.compose.hosts.MachineEdit;
import org.quorate.compose.hosts.MachineField;
import org.quorate.compose.hosts.MachineKind;
import org.quorate.compose.hosts.MachineTable;
import org.quorate.compose.hosts.Role;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.spreadsheet.Sheet.Line;

/// Turns the rows of a sheet into values for the rows of a table. An empty cell gives no value, so it removes nothing.
final class SheetRows {

    private static final Pattern NUMBER = Pattern.compile("[\\d.,]+");
    /// From this number on, a size without a unit can be in MiB.
    private static final double DOUBTFUL_SIZE = 2048;

    private final ColumnMapping mapping;
    private final MachineTable table;
    private final MachineKind kind;
    private final RowMatcher matcher;
    private final RowShape shape;
    /// The line of each row number of the table, and of each new name.
    private final Map<Object, Integer> seen = new HashMap<>();
    private final List<MachineEdit.Row> rows = new ArrayList<>();
    private final List<Line> lines = new ArrayList<>();
    private final List<FileProblem> problems = new ArrayList<>();

    SheetRows(ColumnMapping mapping, MachineTable table, MachineKind kind) {
        this.mapping = mapping;
        this.table = table;
        this.kind = kind;
        matcher = new RowMatcher(table);
        shape = new RowShape(mapping);
        mapping.sheet().rows().stream().filter(line -> !line.cells().equals(mapping.sheet().header().cells())).forEach(this::read);
    }

    List<MachineEdit.Row> rows() {
        return rows;
    }

    /// The source of one of the rows.
    Line line(int row) {
        return lines.get(row);
    }

    List<FileProblem> problems() {
        return problems;
    }

    private void read(Line line) {
        String name = line.cell(mapping.position(MachineField.NAME));
        Set<Integer> matches = matcher.rows(name);
        Optional<String> misshapen = shape.problem(line);
        if (matches.isEmpty() && isRemark(line, name)) {
            report(Severity.WARNING, line, "This row is a total or a remark, and was skipped.");
        } else if (misshapen.isPresent()) {
            report(Severity.ERROR, line, misshapen.get());
        } else if (name.isEmpty()) {
            report(Severity.ERROR, line, "This row has no name. Enter the name, or delete the row.");
        } else if (matches.size() > 1) {
            report(Severity.ERROR, line, "%s matches %d %ss of the design. Use the full name, or rename one of them."
                    .formatted(name, matches.size(), kind.noun()));
        } else {
            Optional<Integer> row = matches.stream().findFirst();
            Integer first = seen.putIfAbsent(row.isPresent() ? row.get() : CellValues.nameKey(name), line.number());
            if (first != null) {
                report(Severity.ERROR, line, "%s is already listed on line %d. Keep one row for it.".formatted(name, first));
            } else {
                rows.add(new MachineEdit.Row(row.map(number -> table.objects(number).getFirst()), values(line, row)));
                lines.add(line);
            }
        }
    }

    private boolean isRemark(Line line, String name) {
        boolean isSentence = line.filled() == 1 && line.cell(0).contains(" ") && mapping.sheet().header().filled() > 1
                && !shape.isWholeRow(line.cell(0));
        boolean isDivider = line.cells().stream().flatMapToInt(String::codePoints).noneMatch(Character::isLetterOrDigit);
        return isSentence || isDivider || line.cell(0).startsWith("# ") || TableWords.BUNDLED.isTotal(name.isEmpty() ? line.cell(0) : name);
    }

    private Map<MachineColumn, String> values(Line line, Optional<Integer> row) {
        Map<MachineColumn, String> values = new HashMap<>();
        for (int at = 0; at < line.cells().size(); at++) {
            MachineColumn column = mapping.targets().get(at).orElse(null);
            if (column != null && column.field() != MachineField.FENCING && kind.fields().contains(column.field())
                    && (row.isEmpty() || column.field() != MachineField.NAME)) {
                value(line, at, column.field()).ifPresent(text -> values.put(column, text));
            }
        }
        return values;
    }

    private Optional<String> value(Line line, int at, MachineField field) {
        String text = line.cell(at);
        Optional<String> known = Optional.of(text).filter(_ -> !TableWords.BUNDLED.isUnknown(text));
        return switch (field) {
            case NAME -> Optional.of(text);
            case ROLE -> TableWords.BUNDLED.role(text).map(Role::title).or(() -> known);
            case MEMORY -> NUMBER.matcher(text).matches() && known.isPresent() ? withUnit(line, at) : known;
            default -> known;
        };
    }

    private Optional<String> withUnit(Line line, int at) {
        String number = line.cell(at);
        String header = mapping.sheet().header().cell(at);
        Optional<String> unit = TableWords.unit(header);
        if (unit.isEmpty() && number.matches("\\d+([.,]\\d{1,2})?") && Double.parseDouble(number.replace(',', '.')) >= DOUBTFUL_SIZE) {
            problems.add(new FileProblem(Severity.ERROR, line.number(), at + 1,
                    "%1$s is %2$s, which can mean MiB or GiB. Add the unit to the value or to the header, as in \"%1$s (MiB)\"."
                            .formatted(header, number)));
            return Optional.empty();
        }
        return Optional.of(number + unit.filter(each -> !each.equals("GiB")).map(each -> " " + each).orElse(""));
    }

    private void report(Severity severity, Line line, String message) {
        problems.add(new FileProblem(severity, line.number(), 0, message));
    }
}
