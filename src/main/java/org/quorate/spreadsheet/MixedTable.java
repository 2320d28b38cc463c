package org.quorate.spreadsheet;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.quorate.compose.hosts.CellValues;
import org.quorate.compose.hosts.MachineField;
import org.quorate.spreadsheet.Sheet.Line;
import org.quorate.spreadsheet.TableWords.Word;

/// Divides a table into its machines and its switches. Among machines, a switch counts only if the table connects something to it, or
/// connects it to something.
record MixedTable(Optional<TableChoices> machines, Optional<TableChoices> switches) {

    static MixedTable of(TableChoices table) {
        ColumnMapping mapping = table.mapping();
        if (mapping.listsSwitches()) {
            return new MixedTable(Optional.empty(), Optional.of(table));
        }
        Sheet sheet = table.sheet();
        List<Integer> cables = IntStream.range(0, mapping.targets().size()).filter(at -> mapping.targets().get(at).isSwitch()).boxed()
                .toList();
        List<Integer> types = IntStream.range(0, mapping.targets().size())
                .filter(at -> mapping.targets().get(at).is(MachineField.ROLE) || Word.KIND_HEADER.matches(sheet.title(at))).boxed()
                .toList();
        Set<String> used = new HashSet<>();
        for (int at : cables) {
            sheet.rows().forEach(row -> used.add(CellValues.nameKey(row.cell(at))));
        }
        List<Line> switches = new ArrayList<>();
        List<Line> others = new ArrayList<>();
        for (Line row : sheet.rows()) {
            boolean isSwitch = types.stream().map(row::cell).anyMatch(type -> Word.SWITCH.occursIn(type) && TableWords.isEquipment(type));
            boolean isCabled =
                    cables.stream().anyMatch(row::hasValue) || used.contains(CellValues.nameKey(row.cell(mapping.namePosition())));
            (isSwitch && isCabled ? switches : others).add(row);
        }
        if (switches.isEmpty()) {
            return new MixedTable(Optional.of(table), Optional.empty());
        }
        List<Target> ofSwitches = mapping.targets().stream().map(MixedTable::forSwitch).toList();
        return new MixedTable(Optional.of(part(table, others, mapping.targets())), Optional.of(part(table, switches, ofSwitches)));
    }

    private static Target forSwitch(Target target) {
        if (target.is(MachineField.NAME)) {
            return Target.SWITCH_NAME;
        }
        return target.isSwitch() ? Target.UPLINK : target;
    }

    private static TableChoices part(TableChoices table, List<Line> rows, List<Target> targets) {
        Sheet sheet = table.sheet();
        return table
                .withMapping(new ColumnMapping(new Sheet(sheet.source(), sheet.heading(), sheet.header(), rows, sheet.notes()), targets));
    }
}
