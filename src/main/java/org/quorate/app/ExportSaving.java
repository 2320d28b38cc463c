package org.quorate.app;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.files.CsvExport;
import org.quorate.app.files.DesignStore;
import org.quorate.app.panel.preview.PreviewPanel;
import org.quorate.app.shell.Notices;
import org.quorate.designfile.NewFolder;
import org.quorate.designfile.OutputFiles;
import org.quorate.designfile.Passwords;
import org.quorate.export.deployment.Deployment;
import org.quorate.profile.Places;
import org.quorate.spreadsheet.CsvText;
import org.quorate.text.Count;

/// Asks where an exported text shall go, writes it, and says so.
record ExportSaving(DesignStore store, Dialogs dialogs, Notices notices) implements PreviewPanel.Saving {

    @Override
    public void save(PreviewPanel.Save text) {
        boolean isTable = text.name().endsWith(".csv");
        List<Dialogs.FileKind> kinds = isTable ? CsvExport.KINDS : List.of(new Dialogs.FileKind("All files", List.of("*")));
        dialogs.exportFile("Save export", text.name(), kinds, store.folder())
                .ifPresent(file -> {
                    try {
                        OutputFiles outputs = Places.ofUser().outputFiles(Passwords.of(store.present().design()));
                        Optional<String> kept = text.script() ? outputs.writeScript(file, text.text())
                                : isTable ? CsvExport.write(file, "Flows", CsvText.rows(text.text()))
                                : outputs.writeText(file, text.text());
                        notices.say(file.getFileName() + " was saved." + errorCount(text.errors()) + kept.map(" "::concat).orElse(""));
                    } catch (IOException failed) {
                        dialogs.tell(file.getFileName() + " could not be saved.", String.valueOf(failed.getMessage()));
                    }
                });
    }

    @Override
    public void saveFolder(String name, Deployment deployment, List<String> errors) {
        if (deployment.files().isEmpty()) {
            dialogs.tell("There is nothing to deploy.", "Add a cluster node first.");
            return;
        }
        dialogs.chooseFolder("Choose where to create " + name, store.folder()).ifPresent(parent -> {
            try {
                Path folder = NewFolder.create(parent, name, deployment.files(), store.present().design());
                notices.say("The folder " + folder.getFileName() + " was created. Start with " + Deployment.OVERVIEW_FILE + "."
                        + errorCount(errors));
            } catch (IOException failed) {
                dialogs.tell(name + " could not be saved.", failed.getMessage() + " Choose another folder.");
            }
        });
    }

    private static String errorCount(List<String> errors) {
        return errors.isEmpty() ? "" : " The design has " + Count.of(errors.size(), "error") + ".";
    }
}
