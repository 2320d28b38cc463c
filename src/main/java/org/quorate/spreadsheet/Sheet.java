package org.quorate.spreadsheet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.compose.hosts.RangeRow;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;

/// The header and rows of one table. A CSV file, or a sheet of a workbook, can have several tables below each other.
///
/// @param heading the text above the header; empty if there is none
/// @param notes   what was assumed about the table; an error if it cannot be imported
public record Sheet(Source source, String heading, Line header, List<Line> rows, List<FileProblem> notes) {

    public static final int MOST_ROWS = RangeRow.MOST_ROWS;
    static final int MOST_COLUMNS = 500;

    public Sheet {
        rows = List.copyOf(rows);
        notes = List.copyOf(notes);
    }

    /// @param name      of the workbook's sheet; empty for a CSV file
    /// @param separator empty for a workbook
    public record Source(String file, String name, Optional<Character> separator, boolean hidden, Set<Integer> hiddenColumns) {

        public Source {
            hiddenColumns = Set.copyOf(hiddenColumns);
        }

        public boolean isWorkbook() {
            return separator.isEmpty();
        }

        /// The name for messages: `hosts.csv` or `inventory.xlsx[VMs]`.
        public String place() {
            return isWorkbook() ? file + "[" + name + "]" : file;
        }
    }

    /// @param number of the line in the file on which the row starts, from 1
    /// @param cells  the shown texts, without the empty ones at the end
    /// @param width  the number of cells, with those
    /// @param details by the index of the cell
    public record Line(int number, List<String> cells, int width, Map<Integer, CellDetails> details, boolean hidden) {

        private static final Pattern MARGINS =
                Pattern.compile("^[\\h\\s\\u200B\\uFEFF]+|(?<![\\h\\s\\u200B\\uFEFF])[\\h\\s\\u200B\\uFEFF]+$");

        public Line {
            cells = List.copyOf(cells);
            details = Map.copyOf(details);
        }

        static String stripped(String cell) {
            return MARGINS.matcher(cell).replaceAll("");
        }

        /// Empty for an index outside the row.
        public String cell(int index) {
            return index >= 0 && index < cells.size() ? cells.get(index) : "";
        }

        /// The text of a cell; empty if a mark voids it.
        String value(int index) {
            return details(index).isVoid() ? "" : cell(index);
        }

        /// The value of a cell as a size or a count.
        String amount(int index) {
            CellDetails cell = details(index).asAmount();
            return cell.amount().isEmpty() || cell.isVoid() ? value(index) : cell.amount();
        }

        /// A cell with an error counts, so that its column is imported and the error is reported.
        boolean hasValue(int index) {
            boolean isSkipped = details(index).marks().stream().anyMatch(mark -> mark.voidsValue() && mark.severity() != Severity.ERROR);
            return !isSkipped && !TableWords.BUNDLED.isUnknown(cell(index));
        }

        CellDetails details(int index) {
            return details.getOrDefault(index, CellDetails.NONE);
        }

        boolean is(int index, Mark mark) {
            return details(index).marks().contains(mark);
        }

        boolean has(Mark mark) {
            return details.values().stream().anyMatch(cell -> cell.marks().contains(mark));
        }

        Line without(Mark mark) {
            Map<Integer, CellDetails> changed = new HashMap<>(details);
            changed.replaceAll((_, cell) -> cell.without(mark));
            return new Line(number, cells, width, changed, hidden);
        }

        Line withCell(int index, String text, CellDetails cell) {
            List<String> texts = new ArrayList<>(cells);
            texts.set(index, text);
            Map<Integer, CellDetails> changed = new HashMap<>(details);
            changed.put(index, cell);
            return new Line(number, texts, width, changed, hidden);
        }

        Stream<String> texts() {
            return cells.stream().filter(cell -> !cell.isEmpty());
        }

        long filled() {
            return texts().count();
        }

        /// The index of the first cell with a text.
        int start() {
            return (int) cells.stream().takeWhile(String::isEmpty).count();
        }

        Line withCells(List<String> texts) {
            return new Line(number, texts, Math.max(width, texts.size()), details, hidden);
        }
    }

    /// The header of a column on one line, or its number if it has none.
    public String title(int at) {
        return header.cell(at).isEmpty() ? "Column " + (at + 1) : header.cell(at).replaceAll("\\s+", " ");
    }

    /// Whether a column is hidden, or its header is struck through.
    boolean isSetAside(int at) {
        return source.hiddenColumns().contains(at) || header.is(at, Mark.STRUCK_THROUGH);
    }

    /// The headers; empty for the skipped columns, and where a header is struck through.
    List<String> headersWithout(Set<Integer> skipped) {
        return IntStream.range(0, header.cells().size())
                .mapToObj(at -> skipped.contains(at) || header.is(at, Mark.STRUCK_THROUGH) ? "" : header.cell(at)).toList();
    }

    public boolean isEmptyColumn(int at) {
        return header.cell(at).isEmpty() && rows.stream().allMatch(row -> row.cell(at).isEmpty());
    }

    /// The positions of the columns for passwords.
    List<Integer> secretColumns() {
        return IntStream.range(0, header.cells().size()).filter(at -> TableWords.BUNDLED.isSecret(header.cell(at))).boxed().toList();
    }

    public List<FileProblem> errors() {
        return notes.stream().filter(note -> note.severity() == Severity.ERROR).toList();
    }

    static UnusableFileException unusable(String file, int line, String message) {
        return new UnusableFileException(file, List.of(new FileProblem(Severity.ERROR, line, 0, message)));
    }
}
