package org.quorate.spreadsheet;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.quorate.spreadsheet.Sheet.Line;
import org.quorate.spreadsheet.TableWords.Word;

/// Recognises the rows of a table that describe no machine: totals, headings, dividers and notes.
final class Remarks {

    private static final int STRAY_DISTANCE = 20;
    private static final Pattern LABEL = Pattern.compile("\\p{Lu}[\\p{L} ]+");
    private static final Pattern COUNTED = Pattern.compile("\\d{1,12}");
    private static final Pattern SPACES = Pattern.compile("\\h+");
    /// A number, a size or a date.
    private static final Pattern AMOUNT = Pattern.compile("(?i)[\\d.,]+(?: ?[mgt]i?b)?|\\d{4}-\\d\\d-\\d\\d|[Σ∑]");
    private static final Pattern COUNT =
            Pattern.compile("(?i)\\d+ (?:hosts|servers|nodes|machines|vms|systems|devices|items|rows|physical)\\b.*|[Σ∑]");

    private Remarks() {
    }

    /// @param nameAt the position of the names
    static boolean isRemark(Sheet sheet, Line line, int nameAt) {
        String first = line.cell(line.start());
        boolean isDivider = line.texts().allMatch(cell -> TableWords.key(cell).isEmpty());
        boolean isLastSum = line.cell(nameAt).isEmpty() && line.equals(sheet.rows().getLast()) && line.start() > nameAt
                && line.texts().allMatch(AMOUNT.asMatchPredicate());
        return isDivider || isLastSum || isHeading(sheet, line) || first.startsWith("# ") || first.endsWith(":") || isTotal(line, nameAt)
                || isRepeatedHeader(sheet, line) || isStray(sheet, line) || isSumWithoutFormula(sheet, line, nameAt);
    }

    /// A last row with a label, and otherwise only the sums of their columns. A CSV file has lost the formulas.
    private static boolean isSumWithoutFormula(Sheet sheet, Line line, int nameAt) {
        List<Line> rows = sheet.rows();
        if (rows.size() < 3 || line.number() != rows.getLast().number() || !LABEL.matcher(line.cell(nameAt)).matches()) {
            return false;
        }
        List<Line> above = rows.subList(0, rows.size() - 1);
        List<Integer> filled = IntStream.range(0, line.cells().size()).filter(at -> at != nameAt && line.hasValue(at)).boxed().toList();
        return !filled.isEmpty() && line.filled() < above.getLast().filled()
                && filled.stream().allMatch(at -> isSumOf(above, line.amount(at), at));
    }

    private static boolean isSumOf(List<Line> rows, String sum, int at) {
        long[] parts = rows.stream().map(row -> row.amount(at)).filter(COUNTED.asMatchPredicate()).mapToLong(Long::parseLong).toArray();
        return parts.length > 1 && sum.equals(Long.toString(LongStream.of(parts).sum()));
    }

    /// A single cell far below the table.
    private static boolean isStray(Sheet sheet, Line line) {
        List<Line> rows = sheet.rows();
        return line.filled() == 1 && rows.size() > 1 && line.number() == rows.getLast().number()
                && line.number() - rows.get(rows.size() - 2).number() > STRAY_DISTANCE;
    }

    static boolean isRepeatedHeader(Sheet sheet, Line line) {
        return IntStream.range(0, sheet.header().cells().size()).allMatch(at -> line.cell(at).equals(sheet.header().cell(at)));
    }

    static boolean isHeading(Sheet sheet, Line line) {
        if (line.filled() != 1 || sheet.header().filled() == 1) {
            return false;
        }
        String text = line.cell(line.start());
        boolean isSentence = text.contains(" ")
                && (sheet.source().isWorkbook() || line.start() <= sheet.header().start() && !RowShape.isWholeRow(text, sheet.header()));
        boolean isTitle = sheet.source().isWorkbook() && Character.isUpperCase(text.charAt(0))
                && sheet.rows().stream().limit(TableFinder.TOP).anyMatch(row -> row.filled() > 2);
        return isSentence || isTitle || line.is(line.start() + 1, Mark.MERGED)
                || Stream.of(Word.VM, Word.HOST, Word.EQUIPMENT, Word.OTHER_SHEET, Word.HEADING).anyMatch(word -> word.matches(text));
    }

    static boolean isTotal(Line line, int nameAt) {
        String name = line.cell(nameAt);
        boolean hasName = !name.isEmpty() && !AMOUNT.matcher(name).matches();
        return line.has(Mark.SUM) || (hasName ? saysTotal(name) : line.texts().anyMatch(Remarks::saysTotal));
    }

    private static boolean saysTotal(String text) {
        return COUNT.matcher(text).matches() || SPACES.splitAsStream(text).anyMatch(Word.TOTAL::matches);
    }
}
