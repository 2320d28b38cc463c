package org.quorate.app.csv;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.analysis.Facts;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.dialog.FileProblems;
import org.quorate.app.document.DesignSession;
import org.quorate.app.task.Tasks;
import org.quorate.compose.hosts.MachineKind;
import org.quorate.finding.FileProblem;
import org.quorate.model.Design;
import org.quorate.model.edit.Edit;
import org.quorate.spreadsheet.ColumnMapping;
import org.quorate.spreadsheet.Sheet;
import org.quorate.spreadsheet.SheetImport;

/// Reads a host table, lets the user map its columns and review the changes, and commits them as one step.
public record CsvImport(DesignSession session, Dialogs dialogs, Tasks tasks) {

    static final List<Dialogs.FileKind> KINDS =
            List.of(new Dialogs.FileKind("Tables", List.of("*.csv", "*.tsv", "*.txt")), new Dialogs.FileKind("All files", List.of("*")));

    /// Asks for the file, and merges it into the design.
    ///
    /// @param kind what the rows are, unless the columns show that they are VMs
    public void choose(MachineKind kind, Optional<Path> folder) {
        dialogs.openFiles("Import CSV", KINDS, folder).stream().findFirst().ifPresent(file -> merge(file, kind));
    }

    public void merge(Path file, MachineKind kind) {
        read(file, sheet -> review(sheet, session.design(), kind).ifPresent(session::commit), () -> {});
    }

    /// Creates a new design from the file.
    ///
    /// @param begin replaces the present design with an empty one
    /// @param ended learns whether the table was imported
    public void open(Path file, Runnable begin, Consumer<Boolean> ended) {
        read(file, sheet -> {
            Optional<Edit> edit = review(sheet, Design.EMPTY, MachineKind.HOST);
            edit.ifPresent(accepted -> {
                begin.run();
                session.commit(accepted);
            });
            ended.accept(edit.isPresent());
        }, () -> ended.accept(false));
    }

    private void read(Path file, Consumer<Sheet> then, Runnable failed) {
        tasks.run("Reading " + file.getFileName(), _ -> Sheet.read(file, Set.of()), then, failure -> {
            dialogs.tell(file.getFileName() + " cannot be imported.", FileProblems.of(failure));
            failed.run();
        });
    }

    private Optional<Edit> review(Sheet sheet, Design design, MachineKind kind) {
        String name = String.valueOf(Path.of(sheet.file()).getFileName());
        ImportPane pane = new ImportPane(ColumnMapping.of(sheet), design, kind);
        while (dialogs.confirm("Import " + name, pane, "Import")) {
            List<FileProblem> problems = pane.mapping().problems();
            if (problems.isEmpty()) {
                SheetImport reviewed = pane.result();
                // The design can be replaced while the dialog is open, for example by a change of its file.
                return Optional.of(Edit.of("Import " + name, present -> present.equals(design) ? reviewed.design()
                        : SheetImport.of(present, Facts.of(present.topology()), pane.mapping(), reviewed.kind()).design()));
            }
            if (!dialogs.confirm(name + " cannot be imported yet.", problems.getFirst().message(), "Map columns")) {
                break;
            }
        }
        return Optional.empty();
    }
}
