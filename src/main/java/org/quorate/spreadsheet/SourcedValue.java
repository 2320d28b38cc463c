package org.quorate.spreadsheet;

import org.quorate.finding.Severity;
import org.quorate.spreadsheet.Sheet.Line;

/// A value for the host table, with the cell that it comes from.
///
/// @param at the position of the cell; -1 for a role that the user gave to a table without roles
record SourcedValue(String text, Line line, int at, SheetProblems problems) {

    SourcedValue withText(String changed) {
        return new SourcedValue(changed, line, at, problems);
    }

    void warn(String message) {
        problems.row(Severity.WARNING, line, message);
    }

    void refuse(Severity severity, String reason) {
        problems.cell(severity, line, at, reason);
    }
}
