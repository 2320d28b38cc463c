package org.quorate.spreadsheet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.quorate.compose.hosts.MachineColumn;
import org.quorate.compose.hosts.MachineField;
import org.quorate.compose.hosts.MachineTable;
import org.quorate.finding.Severity;

/// Decides whether a second switch belongs to a second link, or forms a bond with the first switch.
final class BondColumns {
    /// Quorate's own exports have such headers.
    private static final Pattern NAMES_LINK = Pattern.compile("(?<!up)link|ring");

    private BondColumns() {
    }

    /// Returns the port of a bond that a header of Quorate's own exports names.
    static Optional<Target> named(String header) {
        return IntStream.range(1, MachineColumn.MOST).mapToObj(Target::bond)
                .filter(bond -> TableWords.key(bond.title()).equals(TableWords.key(header))).findFirst();
    }

    /// Proposes a bond if the header names one, or if the table has no second address and the header names no link.
    static ColumnMapping proposed(ColumnMapping mapping) {
        List<Target> targets = new ArrayList<>(mapping.targets());
        for (int at = 0; at < targets.size(); at++) {
            targets.set(at, named(mapping.sheet().title(at)).orElse(targets.get(at)));
        }
        if (hasSecondAddress(mapping)) {
            return new ColumnMapping(mapping.sheet(), targets);
        }
        for (int at : mapping.positions(MachineField.SWITCH)) {
            int index = targets.get(at).index();
            if (index > 0 && !NAMES_LINK.matcher(TableWords.key(mapping.sheet().title(at))).find()) {
                targets.set(at, Target.bond(index));
            }
        }
        return new ColumnMapping(mapping.sheet(), targets);
    }

    static boolean hasSecondAddress(ColumnMapping mapping) {
        return mapping.targets().stream().anyMatch(target -> target.is(MachineField.ADDRESS) && target.index() > 0);
    }

    static boolean hasSecondLink(MachineTable table) {
        for (int row = 0; row < table.rowCount(); row++) {
            for (MachineField field : List.of(MachineField.ADDRESS, MachineField.SWITCH)) {
                if (!table.text(row, new MachineColumn(field, 1)).isEmpty()) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Withdraws the proposed bonds, for a cluster that has a second link after all.
    static ColumnMapping asLinks(ColumnMapping mapping, SheetProblems problems) {
        Sheet sheet = mapping.sheet();
        List<Target> targets = new ArrayList<>(mapping.targets());
        for (int at : mapping.positions(MachineField.BOND_SWITCH)) {
            Target target = targets.get(at);
            Target link = Target.of(new MachineColumn(MachineField.SWITCH, target.index()));
            boolean isGuess = named(sheet.title(at)).isEmpty() && ColumnMapping.of(sheet).targets().get(at).is(MachineField.BOND_SWITCH);
            if (isGuess && !targets.contains(link)) {
                targets.set(at, link);
                problems.add(Severity.INFO, sheet.header(), at,
                        "%s is read as the switch of link %d, because the cluster has more than one link."
                                .formatted(sheet.title(at), target.index()));
            }
        }
        return new ColumnMapping(sheet, targets);
    }
}
