package org.quorate.app;

import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import javafx.stage.Stage;
import org.quorate.app.action.Keys;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.files.CsvImport;
import org.quorate.app.files.OpenFiles;
import org.quorate.app.files.SavedMappings;
import org.quorate.app.files.recovery.RecoveryFolder;
import org.quorate.app.settings.SettingsFile;
import org.quorate.app.task.Tasks;
import org.quorate.app.welcome.Portraits;
import org.quorate.app.widget.theme.Themes;
import org.quorate.importing.source.RunningCluster;
import org.quorate.lesson.Attempts;
import org.quorate.rules.Rules;

/// What all windows share.
///
/// @param writer  runs one job after the other, in the background
/// @param running asks a running cluster
/// @param dialogs asks the user over a window
public record Program(Themes themes, Executor background, Executor foreground, Executor writer, SettingsFile settings, RecoveryFolder recovery, OpenFiles openFiles, Portraits portraits, Keys keys,
                      Rules rules, InstantSource clock, Attempts attempts, RunningCluster running, BiFunction<Stage, Themes, Dialogs> dialogs) {

    CsvImport spreadsheets(Workspace work, Dialogs ofWindow) {
        return new CsvImport(work.session(), ofWindow, work.tasks(), new SavedMappings(settings.beside("spreadsheets.properties")));
    }

    /// A list of work for one window.
    Tasks tasks() {
        // A job starts after the current event, so that it does not compete with the edit that caused it.
        return new Tasks(job -> foreground.execute(() -> background.execute(job)), foreground);
    }
}
