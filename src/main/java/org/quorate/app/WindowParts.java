package org.quorate.app;

import javafx.stage.Stage;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.edit.EditCommands;
import org.quorate.app.files.ReportCommand;
import org.quorate.app.shell.Notices;
import org.quorate.app.view.canvas.CanvasView;

/// The parts of one window on which its files, commands and scene are built.
record WindowParts(Stage stage, Program program, Workspace work, Dialogs dialogs, Notices notices, WorkArea area, EditCommands edits,
        ReportCommand reports, WindowModes modes, WindowPages pages) {

    /// @param designShown runs after a design and its panels have appeared
    static WindowParts of(Stage stage, Program program, Runnable showStartPage, Runnable designShown) {
        Workspace work = Workspace.of(program);
        Dialogs dialogs = program.dialogs().apply(stage, program.themes());
        Notices notices = new Notices();
        ExportSaving exports = new ExportSaving(work.store(), dialogs, notices);
        WorkArea area = new WorkArea(work, program, dialogs, notices, exports);
        CanvasView canvas = area.canvas();
        EditCommands edits = new EditCommands(work.session(), work.selection(), dialogs, notices, canvas::drawnInside, canvas::toCopy,
                canvas::paste, () -> area.views().shown().linkRemoval());
        ReportCommand reports =
                new ReportCommand(work.store(), work.session()::meaning, work.goals()::checker, work.tasks(), dialogs, notices);
        WindowModes modes =
                new WindowModes(stage, work, program, area, dialogs, new WindowModes.Requests(showStartPage, exports, reports, edits));
        WindowPages pages = new WindowPages(stage, work, area.frame(), modes.all(), designShown);
        return new WindowParts(stage, program, work, dialogs, notices, area, edits, reports, modes, pages);
    }
}
