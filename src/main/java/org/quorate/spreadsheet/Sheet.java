package org.quorate.spreadsheet;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.TextEncoding;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Form;
import org.quorate.importing.NamedText;
import org.quorate.platform.FileNames;

/// The header and rows of a CSV file.
///
/// @param file  the name for messages
/// @param notes what was assumed about the file
public record Sheet(String file, char separator, Line header, List<Line> rows, List<FileProblem> notes) {

    public static final int MOST_BYTES = 5_000_000;
    public static final int MOST_ROWS = 5000;
    static final int MOST_COLUMNS = 500;

    public Sheet {
        rows = List.copyOf(rows);
        notes = List.copyOf(notes);
    }

    /// @param number of the line in the file on which the row starts, from 1
    /// @param cells  without the empty ones at the end
    /// @param width  the number of cells, with those
    public record Line(int number, List<String> cells, int width) {

        public Line {
            cells = List.copyOf(cells);
        }

        public String cell(int index) {
            return index < cells.size() ? cells.get(index) : "";
        }

        long filled() {
            return cells.stream().filter(cell -> !cell.isEmpty()).count();
        }
    }

    /// The positions of the columns for passwords.
    List<Integer> secretColumns() {
        return IntStream.range(0, header.cells().size()).filter(at -> TableWords.BUNDLED.isSecret(header.cell(at))).boxed().toList();
    }

    public static boolean hasSheetName(Path file) {
        return file.toString().matches("(?is).*\\.(csv|tsv|xlsx?|ods)");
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
            return named ? !Form.of(text).isOfCluster() && Form.of(text) != Form.DESIGN || SheetReader.hasHeader(text) : isSheet(text);
        } catch (UnusableFileException noText) {
            return named;
        }
    }

    /// Whether a text has the header of a host table, and is no other known input.
    public static boolean isSheet(String text) {
        return text.length() <= MOST_BYTES && Form.of(text) == Form.UNKNOWN && SheetReader.hasHeader(text);
    }

    public static Sheet of(NamedText text) throws UnusableFileException {
        return SheetReader.read(text.name(), text.text(), Set.of(), List.of());
    }

    /// @param ownHeaders headers that the user has mapped; they help to find the header row
    public static Sheet read(Path file, Set<String> ownHeaders) throws IOException, UnusableFileException {
        if (file.toString().matches("(?is).*\\.(xlsx?|ods)")) {
            throw unusable(file.toString(), 0, "Workbooks are not supported. Save the sheet as CSV, and import that file.");
        }
        try (InputStream in = Files.newInputStream(file)) {
            return read(FileNames.of(file), in, ownHeaders);
        } catch (FileSystemException unreadable) {
            throw DesignFile.unreadable(file, unreadable);
        }
    }

    public static Sheet read(String name, InputStream in, Set<String> ownHeaders) throws IOException, UnusableFileException {
        byte[] bytes = in.readNBytes(MOST_BYTES + 1);
        if (bytes.length > MOST_BYTES) {
            throw unusable(name, 0, "The table is larger than the limit of %d MB. Remove the columns and rows that are not needed."
                    .formatted(MOST_BYTES / 1_000_000));
        }
        TextEncoding.Decoded decoded = DesignFile.decode(name, bytes);
        return SheetReader.read(name, decoded.text(), ownHeaders, decoded.notes());
    }

    static UnusableFileException unusable(String file, int line, String message) {
        return new UnusableFileException(file, List.of(new FileProblem(Severity.ERROR, line, 0, message)));
    }
}
