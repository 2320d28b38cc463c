package org.quorate.spreadsheet;

import static org.quorate.spreadsheet.XlsxParts.attribute;
import static org.quorate.spreadsheet.XlsxParts.index;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellAddress;
import org.dhatim.fastexcel.reader.CellRangeAddress;
import org.dhatim.fastexcel.reader.Row;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.spreadsheet.Sheet.Line;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Joins the cells of one sheet, which fastexcel reads, with their markup. A formula gives its saved result, and is never evaluated.
final class XlsxSheet implements XlsxParts.Visitor {

    private static final Pattern CELL_ADDRESS = Pattern.compile("[A-Z]{1,3}\\d{1,7}");
    private static final Set<String> TEXT_TYPES = Set.of("s", "str", "inlineStr");
    private static final int LISTED = 5;
    /// In characters and in points. A smaller column or row shows nothing.
    private static final double LEAST_WIDTH = 0.5;
    private static final double LEAST_HEIGHT = 2;

    private final org.dhatim.fastexcel.reader.Sheet sheet;
    private final XlsxParts parts;
    private final LocalDateTime dayZero;
    private final long mostCells;
    private final SumFormulas sums = new SumFormulas();
    private final NavigableMap<Integer, Draft> drafts = new TreeMap<>();
    private final Set<Integer> hiddenColumns = new HashSet<>();
    private final List<String> strayCells = new ArrayList<>();
    private final List<String> conditionallyStruck = new ArrayList<>();
    private Draft row = new Draft(0, new ArrayList<>(), false);
    private String conditionalRange = "";
    private long cells;

    private record Draft(int number, List<XlsxCell> cells, boolean hidden) {

        void set(int at, XlsxCell cell) {
            cells.addAll(Collections.nCopies(Math.max(0, at + 1 - cells.size()), XlsxCell.EMPTY));
            cells.set(at, cell);
        }

        Line line() {
            Map<Integer, CellDetails> details = new HashMap<>();
            for (int at = 0; at < cells.size(); at++) {
                if (!cells.get(at).details().equals(CellDetails.NONE)) {
                    details.put(at, cells.get(at).details());
                }
            }
            List<String> texts = cells.reversed().stream().map(XlsxCell::text).dropWhile(String::isEmpty).toList().reversed();
            return new Line(number, texts, texts.size(), details, hidden);
        }
    }

    /// @param mostCells beyond this number, cells are no longer read
    XlsxSheet(org.dhatim.fastexcel.reader.Sheet sheet, XlsxParts parts, LocalDateTime dayZero, long mostCells) {
        this.sheet = sheet;
        this.parts = parts;
        this.dayZero = dayZero;
        this.mostCells = mostCells;
    }

    @Override
    public boolean isPastLimit() {
        return cells > mostCells || drafts.size() >= TableFinder.MOST_LINES;
    }

    @Override
    public void element(XMLStreamReader xml) throws IOException, XMLStreamException {
        switch (xml.getLocalName()) {
            case "col" -> {
                if (isHidden(xml, "width", LEAST_WIDTH)) {
                    IntStream.range(index(xml, "min") - 1, Math.min(index(xml, "max"), Sheet.MOST_COLUMNS)).forEach(hiddenColumns::add);
                }
            }
            case "sheetData" -> {
                try (Stream<Row> stream = sheet.openStream()) {
                    Iterator<Row> rows = stream.iterator();
                    while (!isPastLimit() && XlsxParts.nextWithin(xml, "sheetData")) {
                        addRow(xml, rows);
                    }
                }
            }
            case "mergeCell" -> merge(CellRangeAddress.valueOf(attribute(xml, "ref")));
            case "conditionalFormatting" -> conditionalRange = attribute(xml, "sqref");
            case "cfRule" -> {
                if (!attribute(xml, "dxfId").isEmpty() && parts.styles().strikesThrough(index(xml, "dxfId"))) {
                    conditionallyStruck.add(conditionalRange);
                }
            }
            default -> {
            }
        }
    }

    private static boolean isHidden(XMLStreamReader xml, String sizeName, double least) {
        String size = attribute(xml, sizeName);
        return attribute(xml, "hidden").matches("1|true") || !size.isEmpty() && Double.parseDouble(size) < least;
    }

    /// The markup is read first, because the library would reserve memory for every column up to an invalid reference.
    private void addRow(XMLStreamReader xml, Iterator<Row> rows) throws XMLStreamException {
        row = new Draft(Math.max(row.number() + 1, index(xml, "r")), new ArrayList<>(), isHidden(xml, "ht", LEAST_HEIGHT));
        Map<Integer, XlsxMarkup> markups = new TreeMap<>();
        int column = -1;
        while (XlsxParts.nextWithin(xml, "row")) {
            String reference = attribute(xml, "r");
            if (!reference.isEmpty() && !CELL_ADDRESS.matcher(reference).matches()) {
                throw new XMLStreamException("A cell has an invalid reference.");
            }
            if (xml.getLocalName().equals("c")) {
                column = reference.isEmpty() ? column + 1 : new CellAddress(reference).getColumn();
                markups.put(column, XlsxMarkup.read(xml, parts));
            }
        }
        Row stored = rows.next();
        markups.forEach((at, markup) -> add(at, cell(stored.getCell(at), markup)));
    }

    private XlsxCell cell(Cell stored, XlsxMarkup markup) {
        XlsxStyles.Style style = parts.styles().style(markup.style());
        String text = Objects.requireNonNullElse(stored.getRawValue(), "").replace("_x000D_", "").strip();
        String formula = Objects.requireNonNullElse(stored.getFormula(), "");
        boolean isFormula = !formula.isEmpty() || !markup.sharedFormulaId().isEmpty();
        XlsxCell cell = TEXT_TYPES.contains(markup.type()) ? XlsxCell.ofText(markup.richText().orElse(XlsxText.of(text)), style)
                : ofValue(markup.type(), text, style, isFormula);
        boolean isSum = isFormula && sums.isSum(formula, markup.sharedFormulaId(), address(stored.getColumnIndex()));
        return isSum ? cell.with(Mark.SUM) : cell;
    }

    private XlsxCell ofValue(String type, String value, XlsxStyles.Style style, boolean isFormula) {
        if (value.isEmpty() && !type.equals("e")) {
            return isFormula ? XlsxCell.NO_RESULT : XlsxCell.EMPTY;
        }
        XlsxCell cell = switch (type) {
            case "e" -> XlsxCell.plain(value.isEmpty() ? "#VALUE!" : value).with(Mark.ERROR);
            case "b" -> XlsxCell.plain(value.matches("0|false") ? "FALSE" : "TRUE");
            case "d" -> XlsxCell.plain(value).with(Mark.DATE);
            default -> {
                BigDecimal number = new BigDecimal(value);
                XlsxCell shown = XlsxCell.ofNumber(number, style.format(), dayZero);
                yield isFormula && number.signum() == 0 ? shown.with(Mark.FORMULA_ZERO) : shown;
            }
        };
        return style.isStruck() ? cell.with(Mark.STRUCK_THROUGH) : cell;
    }

    private String address(int column) {
        return new CellAddress(row.number() - 1, column).toString();
    }

    /// A row that is filled up to the last column makes its table too wide. Any other cell beyond that column belongs to no table.
    private void add(int column, XlsxCell cell) {
        if (cell.text().isEmpty()) {
            return;
        }
        int width = row.cells().size();
        if (column >= Sheet.MOST_COLUMNS && width < Sheet.MOST_COLUMNS) {
            strayCells.add(address(column));
        } else {
            row.set(Math.min(column, Sheet.MOST_COLUMNS), cell);
            drafts.put(row.number(), row);
        }
        cells += Math.max(1, row.cells().size() - width);
    }

    /// The value of merged cells applies to each of their rows, in the first column.
    private void merge(CellRangeAddress range) {
        Draft top = drafts.get(range.getFirstRow() + 1);
        int left = range.getFirstColumn();
        if (top == null || left >= top.cells().size()) {
            return;
        }
        int right = Math.min(range.getLastColumn(), Sheet.MOST_COLUMNS);
        XlsxCell first = top.cells().get(left);
        XlsxCell continued = first.with(Mark.CONTINUED);
        for (Draft each : drafts.subMap(range.getFirstRow() + 1, true, range.getLastRow() + 1, true).values()) {
            cells += right - left + 1;
            each.set(left, each.number() == top.number() ? first : continued);
            IntStream.rangeClosed(left + 1, right).forEach(at -> each.set(at, XlsxCell.MERGED));
        }
    }

    /// The number of the row that was read last.
    int lastRow() {
        return row.number();
    }

    long cellCount() {
        return cells;
    }

    Set<Integer> hiddenColumns() {
        return hiddenColumns;
    }

    List<Line> lines() {
        return drafts.values().stream().map(Draft::line).filter(line -> line.filled() > 0).toList();
    }

    List<FileProblem> notes() {
        List<FileProblem> notes = new ArrayList<>();
        if (!strayCells.isEmpty()) {
            notes.add(new FileProblem(Severity.WARNING, 0, 0, "Ignored %s beyond the limit of %d columns: %s."
                    .formatted(Count.of(strayCells.size(), "cell"), Sheet.MOST_COLUMNS, Names.listed(strayCells, LISTED))));
        }
        if (!conditionallyStruck.isEmpty()) {
            notes.add(new FileProblem(Severity.WARNING, 0, 0,
                    "Conditional formatting can strike through cells in %s. These cells are imported; exclude the rows that are outdated."
                            .formatted(Names.listed(conditionallyStruck, LISTED))));
        }
        return notes;
    }
}
