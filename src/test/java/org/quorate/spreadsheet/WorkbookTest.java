package org.quorate.spreadsheet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.dhatim.fastexcel.VisibilityState;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellRangeAddress;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.analysis.Facts;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;

class WorkbookTest {

    private static final String FIRST_SHEET = "xl/worksheets/sheet1.xml";

    private static byte[] workbook(Consumer<Workbook> content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Workbook book = new Workbook(bytes, "Test", null)) {
            content.accept(book);
        }
        return bytes.toByteArray();
    }

    private static Worksheet sheet(Workbook book, String name, String... rows) {
        Worksheet sheet = book.newWorksheet(name);
        for (int row = 0; row < rows.length; row++) {
            String[] cells = rows[row].split(",", -1);
            for (int column = 0; column < cells.length; column++) {
                if (cells[column].startsWith("=")) {
                    sheet.formula(row, column, cells[column].substring(1));
                } else if (cells[column].matches("\\d+(\\.\\d+)?")) {
                    sheet.value(row, column, new BigDecimal(cells[column]));
                } else if (!cells[column].isEmpty()) {
                    sheet.value(row, column, cells[column]);
                }
            }
        }
        return sheet;
    }

    /// A workbook with the header Name, CPUs and RAM, and one more row.
    private static byte[] withCells(String xml) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipFile zip = XlsxParts.open(workbook(book -> sheet(book, "Hosts", "Name,CPUs,RAM")));
                ZipOutputStream out = new ZipOutputStream(bytes)) {
            for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
                out.putNextEntry(new ZipEntry(entry.getName()));
                out.write(new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8)
                        .replace("</sheetData>", "<row r='2'>" + xml + "</row></sheetData>").getBytes(StandardCharsets.UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    private static SheetImport imported(byte[] bytes) throws Exception {
        return Imports.of(Design.EMPTY, bytes);
    }

    @Test
    void titlesTotalsAndMergedCellsAreReadOnSeveralSheets() throws Exception {
        SheetImport result = imported(workbook(book -> {
            sheet(book, "Addresses", "Hostname,IP", "db1,192.0.2.21", "gateway,192.0.2.254");
            sheet(book, "VMs", "Name,Host,RAM", "db1,h2,4096", "db2,h1,512").hideRow(2);
            Worksheet hosts = sheet(book, "Servers", "Server inventory", "", "Rack,Hostname,Hardware,,iLO", ",,Cores,RAM (TB),IP,Password",
                    "R1,h1,32,1.125,192.0.2.1,Xyzzy", ",h2,16,0.5", ",all,=SUM(C5:C6)", "", "Networks", "VLAN,Network", "10,prod");
            Stream.of("A1:F1", "A3:A4", "B3:B4", "C3:D3", "E3:F3", "A5:A6").map(CellRangeAddress::valueOf).forEach(
                    range -> hosts.range(range.getFirstRow(), range.getFirstColumn(), range.getLastRow(), range.getLastColumn()).merge());
            sheet(book, "Switches", "Hostname,Rack", "s1,R1");
            sheet(book, "Draft", "Hostname,Rack", "h9,R1").setVisibilityState(VisibilityState.HIDDEN);
        }));

        assertThat(Imports.machines(result)).isEqualTo("host h1 R1 32 1152 192.0.2.1; host h2 R1 16 512; VM db1 h2 4 192.0.2.21");
        assertThat(result.hasErrors()).isFalse();
        assertThat(Imports.places(result, Severity.WARNING)).containsExactly("3:0");
    }

    @Test
    void twoRoomsCanHaveARackOfOneName() throws Exception {
        SheetImport result = imported(workbook(book -> sheet(book, "Hosts", "Host,Room,Rack", "h1,A,R1", "h2,B,R1")));

        assertThat(Imports.machines(result)).isEqualTo("host h1 A R1 A; host h2 B R1 B");
    }

    @Test
    void sheetsMustAgree() throws Exception {
        SheetImport result = imported(workbook(book -> {
            sheet(book, "Hosts", "Host,Rack", "h1,R1");
            sheet(book, "Cabling", "Host,Rack", "h1,R2");
        }));

        assertThat(result.problems()).extracting(FileProblem::file).containsExactly("file[Cabling]");
        assertThat(Imports.places(result, Severity.ERROR)).containsExactly("2:2");
    }

    @Test
    void formatsGiveUnitsAndRevealDates() throws Exception {
        SheetImport result = imported(workbook(book -> {
            Worksheet sheet = sheet(book, "Hosts", "Name,Rack,RAM", "a,7,512", "Frankfurt", "b,46023,=C2*2");
            sheet.style(1, 1).format("00").set();
            sheet.style(1, 2).format("0\\ \\M\\B").set();
            sheet.style(3, 1).format("d-mmm").set();
        }));

        assertThat(Imports.machines(result)).isEqualTo("host a 07 0.5; host b");
        assertThat(Imports.places(result, Severity.ERROR)).containsExactly("4:2", "4:3");
    }

    @Test
    void aFormulaGivesItsSavedResult() throws Exception {
        String name = "<c r='A2' t='str'><f>D2</f><v>h1</v></c>";
        SheetImport result =
                imported(withCells(name + "<c r='B2'><f>E2</f><v>7.9999999999999991</v></c><c r='C2' t='str'><f>F2</f><v/></c>"));

        assertThat(Imports.machines(result)).isEqualTo("host h1 8");
        assertThat(result.problems()).isEmpty();
        assertThat(imported(withCells(name + "<c r='B2' t='e'><f>E2</f><v>#N/A</v></c>")).hasErrors()).isTrue();
    }

    @Test
    void aCellThatSharesAFormulaIsAFormula() throws Exception {
        String cells = "<c r='B2'><f t='shared' ref='B2:C2' si='0'>E2</f><v>8</v></c><c r='C2'><f t='shared' si='0'/></c>";

        assertThat(Imports.places(imported(withCells("<c t='str'><v>h1</v></c>" + cells)), Severity.ERROR)).containsExactly("2:3");
    }

    @Test
    void aDamagedWorkbookIsRefused() throws Exception {
        for (byte[] bytes : List.of(Arrays.copyOf(withCells(""), 900), withCells("<c"), withCells("<c t='s'><v>2000000000</v></c>"),
                withCells("<c r='ZZZZZZ2'><v>1</v></c>"))) {
            assertThatThrownBy(() -> imported(bytes)).isInstanceOf(UnusableFileException.class).hasMessageContaining("damaged");
        }
    }

    @Test
    void aWorkbookPastALimitIsRefused() throws Exception {
        ByteArrayOutputStream large = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(large)) {
            out.setLevel(1);
            out.putNextEntry(new ZipEntry(FIRST_SHEET));
            byte[] block = new byte[1_000_000];
            for (int written = 0; written <= XlsxParts.MOST_UNPACKED_BYTES; written += block.length) {
                out.write(block);
            }
        }
        byte[] tall = workbook(book -> sheet(book, "Hosts", ("Name" + " a".repeat(Sheet.MOST_ROWS + 1)).split(" ", -1)));

        assertThatThrownBy(() -> imported(large.toByteArray())).hasMessageContaining("100 MB");
        assertThatThrownBy(() -> imported(tall)).hasMessageContaining("5000 rows").hasMessageContaining("5002");
    }

    @Test
    void exportedTextStaysText() throws Exception {
        List<String> texts = List.of("=1+1", "007", "1-2", "<ü&>", "8");
        byte[] bytes = XlsxWriter.of("Hosts", List.of(List.of("Name", "Rack", "Outlet", "Site", "CPUs"), texts));

        try (ReadableWorkbook book = new ReadableWorkbook(new ByteArrayInputStream(bytes))) {
            assertThat(book.getFirstSheet().read().getLast()).extracting(Cell::getValue)
                    .containsExactly("=1+1", "007", "1-2", "<ü&>", BigDecimal.valueOf(8));
        }
    }

    @Test
    void aStruckNameIsSkippedUnlessItsRowIsChosen() throws Exception {
        byte[] bytes = workbook(book -> sheet(book, "Hosts", "Name,CPUs", "a,2", "b,4").style(2, 0).strikethrough().set());
        TableChoices chosen = SheetSelection.of(List.of(ColumnMapping.of(firstSheet(bytes)))).getFirst().withLines(List.of(3), true);

        assertThat(Imports.machines(imported(bytes))).isEqualTo("host a 2");
        assertThat(Imports.places(imported(bytes), Severity.WARNING)).containsExactly("3:0");
        assertThat(Imports.machines(SheetImport.of(Design.EMPTY, Facts.of(Design.EMPTY.topology()), List.of(chosen))))
                .isEqualTo("host a 2; host b 4");
    }

    @Test
    void aDateIsShownAsADate() throws Exception {
        byte[] bytes = workbook(book -> sheet(book, "Hosts", "Name,Warranty", "a,46843").style(1, 1).format("d-mmm").set());

        assertThat(firstSheet(bytes).rows().getFirst().cells()).containsExactly("a", "2028-03-31");
    }

    private static byte[] saved(String file) throws IOException {
        return Files.readAllBytes(Path.of("src/test/resources/workbooks", file));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            struck-values.xlsx        | 3:6 3:7 3:8 3:9 | rack-s 16 10.20.30.12;
            struck-part.xlsx          | 3:3 3:9         | cedar Cluster node rack-n 16 10.20.30.12 10.20.39.12 fencer pdu-s 4;
            one-point-ten.xlsx        |                 | cedar Cluster node 1.10 16 10.20.30.12 10.20.39.12 fencer pdu-s 1.10;
            lookup-of-empty-cell.xlsx | 2:3 3:9         | cedar Cluster node 16 10.20.30.12 10.20.39.12 fencer pdu-s;
            feeds-above-pdus.xlsx     |                 | birch Cluster node pdu-a 1 pdu-b 11;
            two-rows-per-host.xlsx    |                 | birch Cluster node 10.20.30.1 10.20.31.1 pdu-a 1 pdu-b 1;
            stray-cell.xlsx           | 0:0             | host maple
            capitals-in-formula.xlsx  |                 | host cedar
            iso-date.xlsx             |                 | host cedar r3 16 64
            """)
    void aSavedWorkbookGivesWhatItShowsOrNamesTheCell(String file, String warnings, String machine) throws Exception {
        SheetImport result = imported(saved(file));

        assertThat(Imports.machines(result)).contains(machine);
        assertThat(result.hasErrors()).isFalse();
        assertThat(String.join(" ", Imports.places(result, Severity.WARNING))).isEqualTo(Objects.toString(warnings, ""));
    }

    @ParameterizedTest
    @CsvSource({"hosts.ods, OpenDocument", "hosts-as-columns.xlsx, each host needs a row"})
    void anUnsupportedFileIsRefusedWithItsCause(String file, String cause) {
        assertThatThrownBy(() -> imported(saved(file))).isInstanceOf(UnusableFileException.class).hasMessageContaining(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1.1  | 0.00                   | 1.10
            1.5  | 0.0#                   | 1.5
            7    | "R-"000                | R-007
            7    | "Rack "General         | Rack 7
            7    | "R"@                   | R7
            104  | 00\\-00              | 01-04
            1204 | #,##0                  | 1,204
            0.25 | 0.0%                   | 25.0%
            7    | [Red]0_);(0)           | 7
            120  | [<100]"A"0;"B"0        | B120
            """)
    void aLabelIsTheShownText(String number, String format, String shown) throws Exception {
        byte[] bytes = workbook(book -> sheet(book, "Hosts", "Name,Rack", "a," + number).style(1, 1).format(format).set());

        assertThat(Imports.machines(imported(bytes))).isEqualTo("host a " + shown);
    }

    @Test
    void aFormatThatChangesOrHidesAValueIsReported() throws Exception {
        SheetImport result = imported(workbook(book -> {
            Worksheet sheet = sheet(book, "Hosts", "Name,Rack,Site,RAM (GB)", "a,1.26,north,1.5", "b,0.5,,2048");
            sheet.style(1, 1).format("0.0").set();
            sheet.style(1, 2).format(";;;").set();
            sheet.style(1, 3).format("0").set();
            sheet.style(2, 1).format("# ?/?").set();
            sheet.style(2, 3).format("#,##0").set();
        }));

        assertThat(Imports.machines(result)).isEqualTo("host a 1.3 1.5; host b 2048");
        assertThat(Imports.places(result, Severity.WARNING)).containsExactly("2:2", "2:3");
        assertThat(Imports.places(result, Severity.INFO)).containsExactly("2:4");
        assertThat(Imports.places(result, Severity.ERROR)).containsExactly("3:2");
    }

    @Test
    void aSizeCountsInAnyNotation() throws Exception {
        SheetImport result = imported(workbook(book -> {
            Worksheet sheet = sheet(book, "Hosts", "Name,CPUs,RAM (GB)", "a,16,1024", "b,8,1.5", "c,4,512");
            sheet.range(1, 1, 1, 2).style().format("0.00E+00").set();
            sheet.range(2, 1, 2, 2).style().format("# ?/?").set();
            sheet.style(3, 2).format("0.0E+00 \\M\\B").set();
        }));

        assertThat(Imports.machines(result)).isEqualTo("host a 16 1024; host b 8 1.5; host c 4 0.5");
        assertThat(result.problems()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Name,Rack        | a,R1    | 0 | host a R1
            Name,PDU 1,PDU 2 | a,p1,p2 | 2 | host a p1 p2
            Name,Cores,CPU   | a,8,AMD | 1 | host a 8
            VM,Host          | a,h1    | 0 | host h1; VM a h1
            """)
    void aHiddenColumnThatNoVisibleOneReplacesIsImportedAndNamed(String header, String row, int hidden, String machines) throws Exception {
        SheetImport result = imported(workbook(book -> sheet(book, "Sheet1", header, row).hideColumn(hidden)));

        assertThat(Imports.machines(result)).isEqualTo(machines);
        assertThat(Imports.places(result, Severity.WARNING)).contains("1:" + (hidden + 1));
    }

    @Test
    void aReplacedOrStruckColumnIsSkipped() throws Exception {
        SheetImport result = imported(workbook(book -> {
            Worksheet sheet = sheet(book, "Hosts", "Name,IP,IP,Rack,Site", "a,10.0.0.1,10.1.0.1,R1,north");
            sheet.hideColumn(1);
            sheet.width(3, 0.1);
            sheet.style(0, 4).strikethrough().set();
        }));

        assertThat(Imports.machines(result)).isEqualTo("host a R1 10.1.0.1");
        assertThat(Imports.places(result, Severity.WARNING)).containsExactly("1:2", "1:4", "1:5");
    }

    @Test
    void aStruckRoleOrStatusDecidesNothing() throws Exception {
        SheetImport result = imported(workbook(
                book -> sheet(book, "Hosts", "Name,Role,Status", "a,guest,retired").range(1, 1, 1, 2).style().strikethrough().set()));

        assertThat(Imports.machines(result)).isEqualTo("host a");
        assertThat(Imports.places(result, Severity.WARNING)).containsExactly("2:2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            B3+B4                      | true
            ROUND(SUM($B$3:B9)/2,0)    | true
            SUM(B3,B4)                 | true
            SUBTOTAL(109,Hosts[CPUs])  | true
            B1+1                       | false
            B3                         | false
            COUNT(B$1:B1)+1            | false
            D2*E2                      | false
            SUM(VMs!B3:B9)             | false
            """)
    void aRowThatAddsUpItsColumnIsNoHost(String formula, boolean isTotal) throws Exception {
        SheetImport result = imported(withCells("<c t='str'><v>all</v></c><c><f>" + formula + "</f><v>48</v></c>"));

        assertThat(Imports.machines(result)).isEqualTo(isTotal ? "" : "host all 48");
    }

    @Test
    void aCellFarBelowTheTableIsNoHost() throws Exception {
        SheetImport result = imported(workbook(book -> sheet(book, "Hosts", "Name,CPUs", "a,2").value(900, 0, "x")));

        assertThat(Imports.machines(result)).isEqualTo("host a 2");
        assertThat(Imports.places(result, Severity.INFO)).containsExactly("901:0");
    }

    private static Sheet firstSheet(byte[] bytes) throws Exception {
        return Spreadsheet.read("file", new ByteArrayInputStream(bytes), Set.of()).sheets().getFirst();
    }
}
