package org.quorate.compose.hosts;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Assumed;

/// The result of writing rows of hosts or VMs to a design.
///
/// @param design the same instance if nothing has changed
/// @param assumed the values that a change of role has filled in
public record MachineEdit(Design design, List<Refused> refused, List<Warning> warnings, List<Assumed> assumed) {

    public MachineEdit {
        refused = List.copyOf(refused);
        warnings = List.copyOf(warnings);
        assumed = List.copyOf(assumed);
    }

    /// The values for one row.
    ///
    /// @param target the object of an existing row; empty: the row is new, and needs a name
    public record Row(Optional<ElementId> target, Map<MachineColumn, String> values) {

        public Row {
            values = Map.copyOf(values);
        }

        String text(MachineField field) {
            return values.getOrDefault(MachineColumn.of(field), "");
        }
    }

    /// A value that was not written.
    ///
    /// @param row     the index among the given rows
    /// @param invalid false: the value can be right, but the row has no place for it
    public record Refused(int row, MachineColumn column, String reason, boolean invalid) {}

    /// A problem with a row whose values were written.
    ///
    /// @param row the index among the given rows
    public record Warning(int row, String message) {}

    /// Where the values come from.
    public enum Source {
        /// The user edits what the cells show.
        TABLE,
        /// A file describes the hardware. It removes no role, and does not overwrite what only a fence device knows.
        FILE
    }

    public static MachineEdit of(Design design, Facts facts, MachineKind kind, List<Row> rows, Source source) {
        return new MachineWriter(design, facts, kind, rows, source).write();
    }
}
