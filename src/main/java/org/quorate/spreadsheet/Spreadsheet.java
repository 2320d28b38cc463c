package org.quorate.spreadsheet;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.TextEncoding;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Form;
import org.quorate.importing.NamedText;
import org.quorate.platform.FileNames;

/// The tables of a CSV file or a workbook.
///
/// @param file   the name for messages
/// @param sheets at least one
public record Spreadsheet(String file, List<Sheet> sheets) {

    static final String SAVE_AS = "Save it as Excel Workbook (.xlsx) or CSV.";

    private static final Pattern MARKUP = Pattern.compile("(?i)\\s*<(?:\\?xml|!doctype|html|table)");
    private static final int MOST_BYTES = 5_000_000;
    private static final int MOST_WORKBOOK_BYTES = 20_000_000;
    private static final int SIGNATURE_BYTES = 8;

    public Spreadsheet {
        sheets = List.copyOf(sheets);
    }

    public static boolean hasSheetName(Path file) {
        return file.toString().matches("(?is).*\\.(csv|tsv|xls[xmb]?|f?ods)");
    }

    /// Whether a file is a spreadsheet: by its content, or by its name unless it contains a design or a cluster's configuration.
    public static boolean isSheet(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        boolean named = hasSheetName(file);
        if (!Files.isReadable(file) || Files.size(file) > MOST_BYTES) {
            return named;
        }
        try {
            String text = DesignFile.decoded(file, Files.readAllBytes(file));
            if (named && MARKUP.matcher(text).lookingAt() && !text.contains("<configuration")) {
                return true;
            }
            return named ? !Form.of(text).isOfCluster() && Form.of(text) != Form.DESIGN || CsvReader.hasHeader(text) : isSheet(text);
        } catch (UnusableFileException noText) {
            return named;
        }
    }

    /// Whether a text has the header of a host table, and is no other known input.
    public static boolean isSheet(String text) {
        return text.length() <= MOST_BYTES && Form.of(text) == Form.UNKNOWN && CsvReader.hasHeader(text);
    }

    public static Spreadsheet of(NamedText text) throws UnusableFileException {
        return of(text.name(), CsvReader.read(text.name(), text.text(), new TableFinder(Set.of()), List.of()));
    }

    private static Spreadsheet of(String file, List<Sheet> sheets) throws UnusableFileException {
        if (sheets.isEmpty()) {
            throw Sheet.unusable(file, 0, "The table is empty. Add a header row and one row per host.");
        }
        if (sheets.stream().noneMatch(sheet -> sheet.errors().isEmpty())) {
            Sheet first = sheets.getFirst();
            throw new UnusableFileException(file, first.errors().stream().map(error -> error.in(first.source().place())).toList());
        }
        return new Spreadsheet(file, sheets);
    }

    /// @param ownHeaders headers that the user has mapped; they help to find the header row
    public static Spreadsheet read(Path file, Set<String> ownHeaders) throws IOException, UnusableFileException {
        try (InputStream in = Files.newInputStream(file)) {
            return read(FileNames.of(file), in, ownHeaders);
        } catch (FileSystemException unreadable) {
            throw DesignFile.unreadable(file, unreadable);
        }
    }

    public static Spreadsheet read(String name, InputStream in, Set<String> ownHeaders) throws IOException, UnusableFileException {
        byte[] bytes = in.readNBytes(MOST_WORKBOOK_BYTES + 1);
        byte[] signature = Arrays.copyOf(bytes, SIGNATURE_BYTES);
        if (ReadableWorkbook.isOLE2Header(signature)) {
            throw Sheet.unusable(name, 0, "The workbook is encrypted or in the .xls format. Save it as .xlsx without a password.");
        }
        boolean isWorkbook = ReadableWorkbook.isOOXMLZipHeader(signature);
        int limit = isWorkbook ? MOST_WORKBOOK_BYTES : MOST_BYTES;
        if (bytes.length > limit) {
            throw Sheet.unusable(name, 0, "The file is larger than the limit of %d MB. Remove the columns and rows that are not needed."
                    .formatted(limit / 1_000_000));
        }
        TableFinder finder = new TableFinder(ownHeaders);
        if (isWorkbook) {
            return of(name, XlsxReader.read(name, bytes, finder));
        }
        TextEncoding.Decoded decoded = DesignFile.decode(name, bytes);
        if (MARKUP.matcher(decoded.text()).lookingAt()) {
            throw Sheet.unusable(name, 0, "The file contains HTML or XML. Open it in a spreadsheet program. " + SAVE_AS);
        }
        return of(name, CsvReader.read(name, decoded.text(), finder, decoded.notes()));
    }
}
