package org.quorate.app.files;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.scene.control.Button;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.shell.Notices;
import org.quorate.app.widget.control.Buttons;
import org.quorate.designfile.OutputFiles;
import org.quorate.designfile.Passwords;
import org.quorate.profile.Places;
import org.quorate.spreadsheet.CsvText;
import org.quorate.spreadsheet.XlsxWriter;
import org.quorate.spreadsheet.XlsxWriter.Page;
import org.quorate.text.Count;

/// Saves the rows of a table as a CSV file or a workbook.
public record CsvExport(DesignStore store, Dialogs dialogs, Notices notices) {

    public static final List<Dialogs.FileKind> KINDS =
            List.of(new Dialogs.FileKind("CSV (.csv) or Excel workbook (.xlsx)", List.of("*.csv", "*.xlsx")));

    /// @param name ends the proposed file name: `hosts`
    /// @param rows the header comes first
    public Button button(Supplier<String> name, Supplier<List<List<String>>> rows) {
        return button(name, rows, () -> List.of(new Page(name.get(), rows.get())));
    }

    /// @param rows  the content of a CSV file
    /// @param pages the content of a workbook, which is the proposed format if there are several
    public Button button(Supplier<String> name, Supplier<List<List<String>>> rows, Supplier<List<Page>> pages) {
        Button button = Buttons.of("Export table", "mdi2e-export", () -> save(name.get(), rows.get(), pages.get()));
        button.setId("export-csv");
        return button;
    }

    /// The file's extension selects the format. Returns a message if a copy of the replaced file was kept.
    public static Optional<String> write(Path file, String sheet, List<List<String>> rows) throws IOException {
        return write(file, rows, List.of(new Page(sheet, rows)));
    }

    private static Optional<String> write(Path file, List<List<String>> rows, List<Page> pages) throws IOException {
        OutputFiles outputs = Places.ofUser().outputFiles(Passwords.NONE);
        return XlsxWriter.isWorkbookName(file.toString()) ? outputs.write(file, XlsxWriter.of(pages))
                : outputs.writeText(file, CsvText.of(rows));
    }

    private void save(String name, List<List<String>> rows, List<Page> pages) {
        String extension = pages.size() > 1 ? ".xlsx" : ".csv";
        dialogs.exportFile("Export table as .csv or .xlsx", store.nameBeside("-" + name + extension), KINDS, store.folder())
                .ifPresent(file -> {
                    try {
                        String kept = write(file, rows, pages).map(" "::concat).orElse("");
                        long count = XlsxWriter.isWorkbookName(file.toString())
                                ? pages.stream().mapToLong(page -> page.rows().size() - 1L).sum() : rows.size() - 1L;
                        notices.say("%s was saved with %s.%s".formatted(file.getFileName(), Count.of(count, "row"), kept));
                    } catch (IOException failed) {
                        dialogs.tell(file.getFileName() + " could not be saved.", String.valueOf(failed.getMessage()));
                    }
                });
    }
}
