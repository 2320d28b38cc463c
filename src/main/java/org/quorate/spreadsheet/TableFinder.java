package org.quorate.spreadsheet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.address.IpAddress;
import org.quorate.compose.hosts.MachineField;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.spreadsheet.Sheet.Line;
import org.quorate.text.Count;

/// Finds the header rows among the lines of a sheet, and divides the lines into tables.
final class TableFinder {

    /// How many rows are searched for the first header.
    static final int TOP = 50;
    /// Readers stop here, because the sheet is then past the limit.
    static final int MOST_LINES = Sheet.MOST_ROWS + TOP + 1;
    private static final Pattern DIGIT = Pattern.compile("\\d");

    private final Set<String> ownHeaders;

    TableFinder(Set<String> ownHeaders) {
        this.ownHeaders = ownHeaders.stream().map(TableWords::key).collect(Collectors.toSet());
    }

    /// The row with the most known headers. Without any, the first row that is wide enough to be more than a title.
    Optional<Line> bestHeader(List<Line> lines) {
        long widest = lines.stream().limit(TOP).mapToLong(Line::filled).max().orElse(0);
        return lines.stream().limit(TOP).filter(line -> line.filled() * 2 > widest || known(line) > 1)
                .max(Comparator.comparingLong(line -> hasNumber(line) && known(line) < 3 ? 0 : known(line)));
    }

    /// How many cells are known headers, if one of them can be for the name; otherwise 0.
    long known(Line line) {
        Predicate<String> isOwn = cell -> ownHeaders.contains(TableWords.key(cell));
        boolean hasName = line.texts().anyMatch(isOwn.or(TableFinder::isForName));
        return hasName ? line.texts().filter(isOwn.or(cell -> TableWords.BUNDLED.header(cell).isPresent())).count() : 0;
    }

    private static boolean isForName(String cell) {
        return TableWords.BUNDLED.means(cell, MachineField.NAME) || TableWords.BUNDLED.means(cell, MachineField.RUNS_ON);
    }

    /// @param lines without the empty ones
    List<Sheet> tables(Sheet.Source source, List<Line> lines, List<FileProblem> fileNotes) {
        if (isSideways(lines)) {
            FileProblem error = new FileProblem(Severity.ERROR, lines.getFirst().number(), 0,
                    "The headers are in a column, but each host needs a row. Copy the table, and paste it transposed into a new sheet.");
            return List.of(new Sheet(source, "", lines.getFirst().withCells(List.of()), List.of(), List.of(error)));
        }
        List<Sheet> tables = new ArrayList<>();
        int at = firstHeader(lines);
        while (at < lines.size()) {
            HeaderRows header = HeaderRows.around(lines, at);
            at = header.last() + 1;
            while (at < lines.size() && !startsTable(lines, at, header, source)) {
                at++;
            }
            List<Line> rows = lines.subList(header.last() + 1, at);
            List<FileProblem> notes = new ArrayList<>();
            if (tables.isEmpty()) {
                notes.addAll(fileNotes);
                skippedTitle(header).ifPresent(notes::add);
            }
            Line titles = source.isWorkbook() ? padded(header.line(), rows) : header.line();
            excess(lines, header.line(), rows, titles).ifPresent(notes::add);
            if (isData(titles, rows)) {
                notes.add(new FileProblem(Severity.ERROR, titles.number(), 0,
                        "This row contains values, but no header was found above it. Add a header row with Name%s."
                                .formatted(source.isWorkbook() ? "" : " and the same separator")));
                titles = titles.withCells(List.of());
            }
            tables.add(new Sheet(source, heading(lines, header), titles, Dittos.resolved(titles, rows), notes));
        }
        return tables;
    }

    /// The first line of a table that exceeds a limit.
    private static Optional<FileProblem> excess(List<Line> lines, Line header, List<Line> rows, Line titles) {
        Optional<FileProblem> tooWide = Stream.concat(Stream.of(header), rows.stream().limit(Sheet.MOST_ROWS))
                .filter(line -> titles.cells().size() > Sheet.MOST_COLUMNS && line.cells().size() > Sheet.MOST_COLUMNS).findFirst()
                .map(line -> pastLimit(line, Sheet.MOST_COLUMNS + " columns"));
        return tooWide.or(() -> Stream.concat(rows.stream().skip(Sheet.MOST_ROWS), lines.stream().skip(MOST_LINES - 1)).findFirst()
                .map(line -> pastLimit(line, Sheet.MOST_ROWS + " rows")));
    }

    private static FileProblem pastLimit(Line line, String limit) {
        return new FileProblem(Severity.ERROR, line.number(), 0,
                "The table exceeds the limit of %s. Split it, or remove what is not needed.".formatted(limit));
    }

    /// Whether one of the first two columns has more kinds of headers than any row.
    private static boolean isSideways(List<Line> lines) {
        List<Line> top = lines.stream().limit(TOP).filter(line -> line.filled() > 1).toList();
        long inRows = top.stream().mapToLong(line -> fieldCount(line.texts())).max().orElse(0);
        int first = top.stream().mapToInt(Line::start).min().orElse(0);
        for (int at : List.of(first, first + 1)) {
            long inColumn = fieldCount(top.stream().map(line -> line.cell(at)).filter(DIGIT.asPredicate().negate()));
            if (inColumn > inRows && (inColumn > 2 || inColumn == 2 && top.size() == 2)) {
                return true;
            }
        }
        return false;
    }

    private static long fieldCount(Stream<String> cells) {
        return cells.flatMap(cell -> TableWords.BUNDLED.header(cell).stream()).map(TableWords.Header::field).distinct().count();
    }

    /// The best header can be that of a later table.
    private int firstHeader(List<Line> lines) {
        int best = bestHeader(lines).map(lines::indexOf).orElse(lines.size());
        return IntStream.range(0, best - 1).filter(at -> isClearHeader(lines.get(at)) && lines.get(at + 1).filled() > 1).findFirst()
                .orElse(best);
    }

    private boolean isClearHeader(Line line) {
        long known = hasNumber(line) ? 0 : known(line);
        return known > 2 || known == 2 && line.filled() < 4 || RelationColumns.isHeader(line);
    }

    private boolean startsTable(List<Line> lines, int at, HeaderRows header, Sheet.Source source) {
        Line line = lines.get(at);
        Line previous = lines.get(at - 1);
        if (line.filled() < 2 || hasNumber(line) || line.cells().equals(header.line().cells()) || Remarks.isTotal(line, line.start())) {
            return false;
        }
        if (RelationColumns.isHeader(line)) {
            return true;
        }
        List<String> titles = header.line().cells();
        String name = line.cell(IntStream.range(0, titles.size()).filter(each -> isForName(titles.get(each))).findFirst().orElse(0));
        if (!DIGIT.matcher(name).find() && TableWords.BUNDLED.header(name).isPresent() && known(line) > 1) {
            return true;
        }
        boolean followsGap = line.number() > previous.number() + 1 || previous.filled() == 1;
        return source.isWorkbook() && followsGap && hasNumber(lines.get(header.last() + 1))
                && line.texts().noneMatch(DIGIT.asPredicate().or(TableWords.BUNDLED::isUnknown));
    }

    static boolean hasNumber(Line line) {
        return line.texts().anyMatch(cell -> Character.isDigit(cell.charAt(0)));
    }

    private static String heading(List<Line> lines, HeaderRows header) {
        boolean hasHeading = header.first() > 0 && lines.get(header.first() - 1).filled() == 1;
        return hasHeading ? lines.get(header.first() - 1).texts().findFirst().orElseThrow() : "";
    }

    private static Optional<FileProblem> skippedTitle(HeaderRows header) {
        return Optional.of(header.first()).filter(count -> count > 0).map(count -> new FileProblem(Severity.INFO, header.line().number(),
                0, "Ignored %s above this header.".formatted(Count.of(count, "row"))));
    }

    /// Cells to the right of a workbook's header are columns without a title.
    private static Line padded(Line header, List<Line> rows) {
        int width = rows.stream().mapToInt(row -> row.cells().size()).reduce(header.cells().size(), Math::max);
        return header.withCells(IntStream.range(0, width).mapToObj(header::cell).toList());
    }

    /// Messages quote headers, so a row of values must not count as one.
    /// A role such as `node` is also a header, but the next row repeats it.
    private static boolean isData(Line header, List<Line> rows) {
        boolean repeatsName = !rows.isEmpty() && !rows.getFirst().cells().equals(header.cells())
                && header.texts().filter(cell -> TableWords.BUNDLED.header(cell).isPresent()).count() == 1
                && header.texts().anyMatch(cell -> isForName(cell) && rows.getFirst().cells().contains(cell));
        return repeatsName || header.texts().anyMatch(cell -> IpAddress.parseV4(cell).isPresent());
    }
}
