package org.quorate.spreadsheet;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.quorate.finding.FileProblem;
import org.quorate.finding.UnusableFileException;
import org.quorate.spreadsheet.Sheet.Line;

/// Splits a text into cells, and finds its separator.
final class CsvReader {

    private static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|');
    /// Excel's way to keep a value as text.
    private static final Pattern TEXT_FORMULA = Pattern.compile("=\"([^\"]*)\"");

    /// @param brokenLine the line of a quotation mark that is never closed; 0: there is none
    private record Split(List<Line> lines, int brokenLine) {}

    /// @param known how many of the cells are known headers, if one of them is for the name; otherwise 0
    private record Candidate(char separator, Line header, long known) {}

    private CsvReader() {
    }

    static boolean hasHeader(String text) {
        return header(text, new TableFinder(Set.of())).filter(best -> best.known() > 1).isPresent();
    }

    static List<Sheet> read(String file, String text, TableFinder finder, List<FileProblem> notes) throws UnusableFileException {
        char separator = header(text, finder).map(Candidate::separator).orElse(',');
        Split split = split(text, separator, TableFinder.MOST_LINES);
        if (split.brokenLine() > 0) {
            throw Sheet.unusable(file, split.brokenLine(), "A quotation mark in this row is never closed. Close it, or remove it.");
        }
        List<Sheet> sheets = finder.tables(new Sheet.Source(file, "", Optional.of(separator), false, Set.of()), split.lines(), notes);
        if (!sheets.isEmpty() && !sheets.getFirst().errors().isEmpty()) {
            throw new UnusableFileException(file, sheets.getFirst().errors());
        }
        return sheets;
    }

    /// The header with the separator that gives the most known titles, or else the most cells.
    private static Optional<Candidate> header(String text, TableFinder finder) {
        return SEPARATORS.stream()
                .flatMap(separator -> finder.bestHeader(split(text, separator, TableFinder.TOP).lines())
                        .map(line -> new Candidate(separator, line, finder.known(line))).stream())
                .max(Comparator.comparing((Candidate each) -> each.known() > 0 && each.header().filled() > 1)
                        .thenComparingLong(each -> each.known() > 1 ? each.known() : 0).thenComparingLong(each -> each.header().filled()));
    }

    /// Omits empty rows.
    private static Split split(String text, char separator, int most) {
        CSVFormat format = CSVFormat.RFC4180.builder().setDelimiter(separator).setTrailingData(true).setIgnoreSurroundingSpaces(true).get();
        List<Line> lines = new ArrayList<>();
        int number = 1;
        try (CSVParser parser = CSVParser.parse(text, format)) {
            for (Iterator<CSVRecord> records = parser.iterator(); lines.size() < most && records.hasNext();) {
                List<String> cells = records.next().stream().map(CsvReader::cleaned).collect(Collectors.toCollection(ArrayList::new));
                int width = cells.size();
                while (!cells.isEmpty() && cells.getLast().isEmpty()) {
                    cells.removeLast();
                }
                if (!cells.isEmpty()) {
                    lines.add(new Line(number, cells, width, details(cells), false));
                }
                number = (int) parser.getCurrentLineNumber() + 1;
            }
            return new Split(lines, 0);
        } catch (IOException | UncheckedIOException openQuote) {
            return new Split(lines, number);
        }
    }

    private static Map<Integer, CellDetails> details(List<String> cells) {
        Map<Integer, CellDetails> details = new HashMap<>();
        for (int at = 0; at < cells.size(); at++) {
            CellDetails cell = CellDetails.ofText(cells.get(at));
            if (!cell.equals(CellDetails.NONE)) {
                details.put(at, cell);
            }
        }
        return details;
    }

    private static String cleaned(String cell) {
        String text = Line.stripped(cell);
        Matcher formula = TEXT_FORMULA.matcher(text);
        return formula.matches() ? formula.group(1) : CsvText.unprotected(text);
    }
}
