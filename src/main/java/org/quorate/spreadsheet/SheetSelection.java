package org.quorate.spreadsheet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.compose.hosts.MachineField;
import org.quorate.spreadsheet.TableWords.Word;

/// Proposes which tables of a file to import.
public final class SheetSelection {

    private SheetSelection() {
    }

    /// Includes the tables that list machines, or else the one with the most known columns, and those that list switches or pairs.
    public static List<TableChoices> of(List<ColumnMapping> mappings) {
        boolean hasRelations = mappings.stream().anyMatch(SheetSelection::listsRelations);
        List<ColumnMapping> chosen = mappings.stream().filter(each -> Origin.of(each.sheet()) == Origin.RVTOOLS).toList();
        if (chosen.isEmpty()) {
            chosen = mappings.stream().filter(SheetSelection::listsMachines).toList();
        }
        if (chosen.isEmpty()) {
            chosen = mappings.stream().filter(each -> !listsRelations(each) && (each.hasNames() || !hasRelations))
                    .max(Comparator.comparing((ColumnMapping each) -> !each.sheet().source().hidden())
                            .thenComparingLong(SheetSelection::knownColumns)).stream().toList();
        }
        List<TableChoices> tables = new ArrayList<>();
        for (ColumnMapping mapping : mappings) {
            boolean included = chosen.contains(mapping) || listsRelations(mapping);
            tables.add(new TableChoices(mapping, included, Optional.empty(), Map.of(), Map.of()));
        }
        return tables;
    }

    private static boolean listsRelations(ColumnMapping mapping) {
        Sheet sheet = mapping.sheet();
        boolean isOld = Word.OTHER_SHEET.occursIn(sheet.source().name()) || Word.OTHER_SHEET.matches(sheet.heading());
        return !sheet.source().hidden() && !isOld && (mapping.listsSwitches() || listsOnlyPairs(mapping));
    }

    static boolean listsOnlyPairs(ColumnMapping mapping) {
        return mapping.hasNames() && mapping.hasPairs() && mapping.targets().stream()
                .allMatch(target -> target.isName()
                        || List.of(Target.IGNORE, Target.PARTNER, Target.PAIR, Target.CLUSTER).contains(target));
    }

    private static boolean listsMachines(ColumnMapping mapping) {
        Sheet sheet = mapping.sheet();
        boolean isOther = Stream.of(Word.OTHER_SHEET, Word.EQUIPMENT)
                .anyMatch(word -> word.occursIn(sheet.source().name()) || word.matches(sheet.heading()));
        if (sheet.source().hidden() || isOther || knownColumns(mapping) < 2 || mapping.listsSwitches() || listsOnlyPairs(mapping)) {
            return false;
        }
        if (!mapping.hasNames()) {
            return hasMachineColumn(mapping) && hasMachineTitle(sheet);
        }
        return hasMachineColumn(mapping) || hasMachineTitle(sheet) || !sheet.source().isWorkbook()
                || !Word.ANY_NAME.matches(sheet.title(mapping.position(MachineField.NAME)));
    }

    /// Whether a table can also list other objects, as an address plan lists gateways.
    static boolean isSupplement(ColumnMapping mapping) {
        if (listsOnlyPairs(mapping)) {
            return true;
        }
        return !hasMachineColumn(mapping) && !hasMachineTitle(mapping.sheet())
                && mapping.position(MachineField.RACK) < 0 && mapping.position(MachineField.ROLE) < 0;
    }

    static boolean hasMachineColumn(ColumnMapping mapping) {
        return Stream.of(MachineField.CPUS, MachineField.MEMORY, MachineField.BMC_ADDRESS, MachineField.RUNS_ON)
                .anyMatch(field -> mapping.position(field) >= 0);
    }

    private static boolean hasMachineTitle(Sheet sheet) {
        return RowKinds.ofTitles(sheet).isPresent() || Word.MACHINES.occursIn(sheet.source().name());
    }

    private static long knownColumns(ColumnMapping mapping) {
        return mapping.targets().stream().filter(target -> target.isUsed() && !target.equals(Target.CLUSTER)).count();
    }

    /// The name of a table's sheet, with its first row if the sheet has several tables.
    public static String name(TableChoices table, List<TableChoices> all) {
        Sheet sheet = table.sheet();
        String name = sheet.source().isWorkbook() ? sheet.source().name() : "Table";
        boolean isAlone = all.stream().filter(other -> other.sheet().source().equals(sheet.source())).count() == 1;
        return isAlone ? name : name + " from row " + sheet.header().number();
    }

    public static List<String> ignored(List<TableChoices> tables) {
        return tables.stream().filter(table -> !table.included()).map(table -> name(table, tables)).toList();
    }
}
