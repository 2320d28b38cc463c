package org.quorate.app;

import java.io.IOException;
import java.util.List;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.files.DesignStore;
import org.quorate.app.preview.PreviewPanel;
import org.quorate.app.shell.Notices;
import org.quorate.designfile.DesignFile;
import org.quorate.text.Count;

/// Asks where an exported text shall go, writes it, and says so.
record ExportSaving(DesignStore store, Dialogs dialogs, Notices notices) {

    void save(PreviewPanel.Save text) {
        dialogs.exportFile("Save export", text.name(), List.of(new Dialogs.FileKind("All files", List.of("*"))), store.folder())
                .ifPresent(file -> {
                    try {
                        if (text.script()) {
                            DesignFile.writeScript(file, text.text());
                        } else {
                            DesignFile.writeText(file, text.text());
                        }
                        notices.say(file.getFileName() + " was saved."
                                + (text.errors().isEmpty() ? "" : " The design has " + Count.of(text.errors().size(), "error") + "."));
                    } catch (IOException failed) {
                        dialogs.tell(file.getFileName() + " could not be saved.", String.valueOf(failed.getMessage()));
                    }
                });
    }
}
