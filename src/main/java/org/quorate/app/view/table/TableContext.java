package org.quorate.app.view.table;

import org.quorate.app.action.Actions;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Selection;
import org.quorate.app.files.CsvExport;
import org.quorate.app.task.Tasks;

/// The parts of the window that the tabs of the Table view use.
///
/// @param inspect shows the inspector without giving it the focus
public record TableContext(DesignSession session, Selection selection, Actions actions, Tasks tasks, Dialogs dialogs, Runnable inspect,
        CsvExport export) {}
