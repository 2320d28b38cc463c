package org.quorate.app.files;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.dialog.FileProblems;
import org.quorate.app.document.DesignSession;
import org.quorate.app.task.Tasks;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.edit.Edit;
import org.quorate.spreadsheet.ColumnMapping;
import org.quorate.spreadsheet.SheetSelection;
import org.quorate.spreadsheet.Spreadsheet;
import org.quorate.spreadsheet.TableChoices;

/// Reads a CSV file or a workbook, lets the user map its columns and review the changes, and commits them as one step.
public record CsvImport(DesignSession session, Dialogs dialogs, Tasks tasks, SavedMappings mappings) {

    /// Adds the file's hosts and VMs to the design.
    public void merge(Path file) {
        read(file, tables -> review(file, tables, session.design()).ifPresent(session::commit), () -> {});
    }

    /// Creates a new design from the file.
    ///
    /// @param begin replaces the present design with an empty one
    /// @param ended learns whether the table was imported
    public void open(Path file, Runnable begin, Consumer<Boolean> ended) {
        read(file, tables -> {
            Optional<Edit> edit = review(file, tables, Design.EMPTY);
            edit.ifPresent(accepted -> {
                begin.run();
                session.commit(accepted);
            });
            ended.accept(edit.isPresent());
        }, () -> ended.accept(false));
    }

    private void read(Path file, Consumer<List<TableChoices>> then, Runnable failed) {
        tasks.run("Reading " + file.getFileName(), _ -> proposal(file), then, failure -> {
            dialogs.tell(file.getFileName() + " cannot be imported.", FileProblems.of(failure));
            failed.run();
        }).onUserCancel(failed);
    }

    private static List<TableChoices> proposal(Path file) throws IOException, UnusableFileException {
        return SheetSelection.of(Spreadsheet.read(file, Set.of()).sheets().stream().map(ColumnMapping::of).toList());
    }

    private Optional<Edit> review(Path file, List<TableChoices> proposed, Design design) {
        String name = String.valueOf(file.getFileName());
        ImportPane pane = new ImportPane(proposed, mappings.applyTo(proposed), design, tasks);
        boolean confirmed = confirm(name, pane);
        mappings.save(proposed, pane.tables());
        return confirmed ? Optional.of(Edit.of("Import " + name, pane::importedInto)) : Optional.empty();
    }

    private boolean confirm(String name, ImportPane pane) {
        while (dialogs.confirm("Import " + name, pane, "Import")) {
            Optional<String> obstacle = pane.obstacle();
            if (obstacle.isEmpty()) {
                return true;
            }
            if (!dialogs.confirm(name + " cannot be imported yet.", obstacle.get(), "Map columns")) {
                break;
            }
        }
        return false;
    }
}
