package org.quorate.spreadsheet;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.quorate.address.IpAddress;
import org.quorate.compose.hosts.MachineField;
import org.quorate.finding.FileProblem;
import org.quorate.finding.UnusableFileException;
import org.quorate.spreadsheet.Sheet.Line;

/// Splits a text into cells, and finds its separator and its header row.
final class SheetReader {

    private static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|');
    /// How many rows are searched for the header.
    private static final int TOP = 50;
    /// Excel's way to keep a value as text.
    private static final Pattern TEXT_FORMULA = Pattern.compile("=\"([^\"]*)\"");
    private static final Pattern MARGINS = Pattern.compile("^[\\h\\s\\u200B\\uFEFF]+|(?<![\\h\\s\\u200B\\uFEFF])[\\h\\s\\u200B\\uFEFF]+$");

    /// @param brokenLine the line of a quotation mark that is never closed; 0: there is none
    private record Split(List<Line> lines, int brokenLine) {}

    /// @param known how many of the cells are known headers, if one of them is for the name; otherwise 0
    private record Candidate(char separator, Line header, long known) {}

    private SheetReader() {
    }

    static boolean hasHeader(String text) {
        return header(text, Set.of()).filter(best -> best.known() > 1).isPresent();
    }

    static Sheet read(String file, String text, Set<String> ownHeaders, List<FileProblem> notes) throws UnusableFileException {
        Optional<Candidate> best = header(text, ownHeaders.stream().map(TableWords::key).collect(Collectors.toSet()));
        char separator = best.map(Candidate::separator).orElse(',');
        Split split = split(text, separator, Sheet.MOST_ROWS + TOP + 1);
        if (split.brokenLine() > 0) {
            throw Sheet.unusable(file, split.brokenLine(), "A quotation mark in this row is never closed. Close it, or remove it.");
        }
        Line header =
                best.orElseThrow(() -> Sheet.unusable(file, 0, "The table is empty. Add a header row and one row per host.")).header();
        List<Line> rows = split.lines().stream().filter(line -> line.number() > header.number()).toList();
        if (rows.size() > Sheet.MOST_ROWS || header.cells().size() > Sheet.MOST_COLUMNS) {
            throw Sheet.unusable(file, 0, "The table exceeds the limit of %d rows and %d columns. Split it, or remove what is not needed."
                    .formatted(Sheet.MOST_ROWS, Sheet.MOST_COLUMNS));
        }
        if (isData(header, rows)) {
            throw Sheet.unusable(file, header.number(),
                    "This row contains values, but no header was found above it. Add a header row with Name and the same separator.");
        }
        return new Sheet(file, separator, header, rows, notes);
    }

    /// Messages quote headers, so a row of values must not count as one.
    /// A role such as `node` is also a header, but the next row repeats it.
    private static boolean isData(Line header, List<Line> rows) {
        boolean repeatsName = known(header, Set.of()) == 1 && !rows.isEmpty() && known(rows.getFirst(), Set.of()) == 1
                && header.cells().stream()
                        .anyMatch(cell -> TableWords.BUNDLED.role(cell).isPresent() && rows.getFirst().cells().contains(cell));
        return repeatsName || header.cells().stream().anyMatch(cell -> IpAddress.parseV4(cell).isPresent());
    }

    /// The row with the most known headers. Without any, the first row that is wide enough to be more than a title.
    private static Optional<Candidate> header(String text, Set<String> own) {
        return SEPARATORS.stream().flatMap(separator -> {
            List<Line> lines = split(text, separator, TOP).lines();
            long widest = lines.stream().mapToLong(Line::filled).max().orElse(0);
            return lines.stream().filter(line -> line.filled() * 2 > widest || known(line, own) > 1)
                    .map(line -> new Candidate(separator, line, known(line, own))).max(Comparator.comparingLong(Candidate::known)).stream();
        }).max(Comparator.comparing((Candidate each) -> each.known() > 0 && each.header().filled() > 1)
                .thenComparingLong(each -> each.known() > 1 ? each.known() : 0).thenComparingLong(each -> each.header().filled()));
    }

    private static long known(Line line, Set<String> own) {
        Predicate<String> isOwn = cell -> own.contains(TableWords.key(cell));
        boolean hasName = line.cells().stream().anyMatch(
                isOwn.or(cell -> TableWords.BUNDLED.header(cell).filter(header -> header.field() == MachineField.NAME).isPresent()));
        return hasName ? line.cells().stream().filter(isOwn.or(cell -> TableWords.BUNDLED.header(cell).isPresent())).count() : 0;
    }

    /// Omits empty rows.
    private static Split split(String text, char separator, int most) {
        CSVFormat format = CSVFormat.RFC4180.builder().setDelimiter(separator).setTrailingData(true).setIgnoreSurroundingSpaces(true).get();
        List<Line> lines = new ArrayList<>();
        int number = 1;
        try (CSVParser parser = CSVParser.parse(text, format)) {
            for (Iterator<CSVRecord> records = parser.iterator(); lines.size() < most && records.hasNext();) {
                List<String> cells = records.next().stream().map(SheetReader::cleaned).collect(Collectors.toCollection(ArrayList::new));
                int width = cells.size();
                while (!cells.isEmpty() && cells.getLast().isEmpty()) {
                    cells.removeLast();
                }
                if (!cells.isEmpty()) {
                    lines.add(new Line(number, cells, width));
                }
                number = (int) parser.getCurrentLineNumber() + 1;
            }
            return new Split(lines, 0);
        } catch (IOException | UncheckedIOException openQuote) {
            return new Split(lines, number);
        }
    }

    private static String cleaned(String cell) {
        String text = MARGINS.matcher(cell).replaceAll("");
        Matcher formula = TEXT_FORMULA.matcher(text);
        return formula.matches() ? formula.group(1) : CsvText.unprotected(text);
    }
}
