package org.quorate.spreadsheet;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.quorate.compose.hosts.MachineField;
import org.quorate.spreadsheet.Sheet.Line;

/// Detects rows whose cells do not line up with the header. Any cell of such a row can contain a password, so no message quotes one.
final class RowShape {

    private static final Pattern SEPARATOR = Pattern.compile("[,;|\\t]");
    private static final Pattern BLANK = Pattern.compile("[\\h\\v]");
    private static final Pattern WORD_BREAK = Pattern.compile("[\\h\\v:/]");
    private static final Pattern BEFORE_ADDRESS = Pattern.compile("[\\h:/,;|](?=\\d{1,3}(?:\\.\\d{1,3}){3})");
    private static final Pattern DECIMAL = Pattern.compile("(?i)[\\d.,]+ ?(?:[mgt]i?b?)?");
    private static final Set<MachineField> ADDRESSES = Set.of(MachineField.ADDRESS, MachineField.BMC_ADDRESS, MachineField.PDU_ADDRESS);
    private static final Set<MachineField> NUMBERS = Set.of(MachineField.MEMORY, MachineField.CPUS, MachineField.OUTLET);

    private final ColumnMapping mapping;
    private final Line header;
    private final List<Integer> secrets;
    private final boolean isExport;

    RowShape(ColumnMapping mapping) {
        this.mapping = mapping;
        header = mapping.sheet().header();
        secrets = mapping.sheet().secretColumns();
        isExport = Origin.of(mapping.sheet()) == Origin.RVTOOLS;
    }

    /// Why the row cannot be read.
    Optional<String> problem(Line row) {
        if (mapping.sheet().source().isWorkbook() || isExport && row.width() == header.width()) {
            return Optional.empty();
        }
        if (row.cells().size() > header.cells().size()) {
            return Optional.of("This row has %d cells, but the header has %d. Add the header, or quote cells that contain the separator."
                    .formatted(row.cells().size(), header.cells().size()));
        }
        return IntStream.range(0, row.cells().size()).mapToObj(at -> joinedCells(row, at)).flatMap(Optional::stream).findFirst()
                .or(() -> shiftedCells(row));
    }

    /// Whether a cell has an address, or a value for each header, and is therefore not a remark.
    static boolean isWholeRow(String cell, Line header) {
        return BEFORE_ADDRESS.matcher(cell).find() || SEPARATOR.split(cell, -1).length == header.cells().size();
    }

    private Optional<String> joinedCells(Line row, int at) {
        return mapping.targets().get(at).column().flatMap(column -> separatorIn(row.cell(at), column.field(), row))
                .map(found -> ("Cell %d of this row contains %s, and seems to hold several values. Separate the cells with %s, as in the "
                        + "header, and check the quotation marks.%s").formatted(at + 1, name(found), separator(),
                                secrets.isEmpty() ? "" : " If the cell is correct, delete the password column."));
    }

    /// Names may contain any character, so a separator in one counts only if the row also lacks something.
    private Optional<Character> separatorIn(String cell, MachineField field, Line row) {
        if (TableWords.BUNDLED.isUnknown(cell) || NUMBERS.contains(field) && DECIMAL.matcher(cell).matches()) {
            return Optional.empty();
        }
        boolean lacksSecret = secrets.stream().map(row::cell).anyMatch(String::isEmpty);
        boolean lacksCells = lacksSecret || isShort(row) || row.filled() == 1;
        boolean isName = field == MachineField.NAME;
        boolean isUser = field == MachineField.BMC_USER;
        boolean isAddress = ADDRESSES.contains(field);
        if (isAddress && !lacksCells && !AddressLists.read(cell).isEmpty()) {
            return Optional.empty();
        }
        boolean allowsSeparator = !lacksCells && !isUser && !isAddress && (!isName || secrets.isEmpty()) && cell.lines().count() == 1;
        return find(SEPARATOR, cell).filter(_ -> !allowsSeparator)
                .or(() -> find(WORD_BREAK, cell).filter(_ -> lacksSecret && (isName || isUser)))
                .or(() -> find(BLANK, cell).filter(_ -> lacksCells && isAddress))
                .or(() -> find(BEFORE_ADDRESS, cell).filter(_ -> lacksCells && isName));
    }

    /// A missing separator moves the password to the left; a separator inside the password moves its end to the right.
    private Optional<String> shiftedCells(Line row) {
        if (secrets.isEmpty()) {
            return Optional.empty();
        }
        boolean importsLaterColumn = mapping.targets().stream().skip(secrets.getFirst()).anyMatch(Target::isUsed);
        if (isShort(row) || row.width() > header.width() && importsLaterColumn) {
            return Optional.of(("The header has %d cells, but this row has %d, so a password may be in the wrong column. "
                    + "Give the row one cell per header, separated by %s, or delete the password column.")
                    .formatted(header.cells().size(), row.width(), separator()));
        }
        return Optional.empty();
    }

    private String separator() {
        return name(mapping.sheet().source().separator().orElseThrow());
    }

    private boolean isShort(Line row) {
        return row.width() < header.cells().size();
    }

    private static Optional<Character> find(Pattern pattern, String cell) {
        return pattern.matcher(cell).results().findFirst().map(MatchResult::start).map(cell::charAt);
    }

    private static String name(char separator) {
        return switch (separator) {
            case '\t' -> "a tab";
            case ' ' -> "a space";
            case '\n', '\r' -> "a line break";
            default -> "\"" + separator + "\"";
        };
    }
}
