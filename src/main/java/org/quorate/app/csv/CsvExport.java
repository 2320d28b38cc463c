package org.quorate.app.csv;

import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import javafx.scene.control.Button;
import org.quorate.app.control.Buttons;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.files.DesignStore;
import org.quorate.app.shell.Notices;
import org.quorate.designfile.DesignFile;
import org.quorate.spreadsheet.CsvText;
import org.quorate.text.Count;

/// Saves the rows of a table as a CSV file.
public record CsvExport(DesignStore store, Dialogs dialogs, Notices notices) {

    /// @param name ends the proposed file name: `hosts`
    /// @param rows the header comes first
    public Button button(Supplier<String> name, Supplier<List<List<String>>> rows) {
        Button button = Buttons.of("Export CSV", "mdi2e-export", () -> save(name.get(), rows.get()));
        button.setId("export-csv");
        return button;
    }

    private void save(String name, List<List<String>> rows) {
        dialogs.exportFile("Export CSV", store.nameBeside("-" + name + ".csv"), CsvImport.KINDS, store.folder()).ifPresent(file -> {
            try {
                DesignFile.writeText(file, CsvText.of(rows));
                notices.say("%s was saved with %s.".formatted(file.getFileName(), Count.of(rows.size() - 1L, "row")));
            } catch (IOException failed) {
                dialogs.tell(file.getFileName() + " could not be saved.", String.valueOf(failed.getMessage()));
            }
        });
    }
}
