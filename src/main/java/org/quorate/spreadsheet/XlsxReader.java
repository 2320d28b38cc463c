package org.quorate.spreadsheet;

import java.io.IOException;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.xml.stream.XMLStreamException;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.SheetVisibility;
import org.quorate.finding.UnusableFileException;

/// Reads the sheets of an `.xlsx` workbook.
final class XlsxReader {

    private static final int MOST_SHEETS = 100;
    private static final int MOST_CELLS = 3_000_000;
    private static final LocalDateTime DAY_ZERO = LocalDateTime.of(1899, 12, 30, 0, 0);
    private static final LocalDateTime DAY_ZERO_OF_1904 = LocalDateTime.of(1904, 1, 1, 0, 0);

    private final String file;

    private XlsxReader(String file) {
        this.file = file;
    }

    static List<Sheet> read(String file, byte[] bytes, TableFinder finder) throws UnusableFileException {
        XlsxReader reader = new XlsxReader(file);
        try (ZipFile zip = XlsxParts.open(bytes)) {
            if (zip.getEntry("content.xml") != null) {
                throw Sheet.unusable(file, 0, "The file is in the OpenDocument format (.ods). " + Spreadsheet.SAVE_AS);
            }
            if (zip.getEntry("xl/workbook.bin") != null) {
                throw Sheet.unusable(file, 0, "The workbook is in the binary format (.xlsb). " + Spreadsheet.SAVE_AS);
            }
            if (XlsxParts.isTooLarge(zip)) {
                throw pastLimit(file, 0, XlsxParts.MOST_UNPACKED_BYTES / 1_000_000 + " MB when unpacked");
            }
            return reader.tables(zip, finder);
        } catch (IOException | XMLStreamException | RuntimeException damaged) {
            // The library reports damage with many kinds of unchecked exceptions.
            throw Sheet.unusable(file, 0, "The file is damaged, or its format is not supported. " + Spreadsheet.SAVE_AS);
        }
    }

    private List<Sheet> tables(ZipFile zip, TableFinder finder) throws IOException, XMLStreamException, UnusableFileException {
        List<Sheet> tables = new ArrayList<>();
        try (ReadableWorkbook book = XlsxParts.workbook(zip)) {
            if (book.getSheets().count() > MOST_SHEETS) {
                throw pastLimit(file, 0, MOST_SHEETS + " sheets");
            }
            XlsxParts parts = new XlsxParts(zip, book);
            long cellsLeft = MOST_CELLS;
            for (var sheet : book.getSheets().toList()) {
                XlsxSheet content = new XlsxSheet(sheet, parts, book.isDate1904() ? DAY_ZERO_OF_1904 : DAY_ZERO, cellsLeft);
                parts.scanSheet(sheet.getId(), content);
                cellsLeft -= content.cellCount();
                boolean hidden = sheet.getVisibility() != SheetVisibility.VISIBLE;
                Sheet.Source source = new Sheet.Source(file, sheet.getName(), Optional.empty(), hidden, content.hiddenColumns());
                if (cellsLeft < 0) {
                    throw pastLimit(source.place(), content.lastRow(), MOST_CELLS / 1_000_000 + " million cells");
                }
                tables.addAll(finder.tables(source, content.lines(), content.notes()));
            }
        }
        return tables;
    }

    private static UnusableFileException pastLimit(String place, int row, String limit) {
        return Sheet.unusable(place, row, "The workbook exceeds the limit of " + limit + ". Copy the hosts and VMs to a new workbook.");
    }
}
