package org.quorate.spreadsheet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.compose.hosts.MachineField;
import org.quorate.spreadsheet.TableWords.Word;

/// A column whose header has several meanings, so that its values or the other columns have decided.
///
/// @param statement    says how the column is read
/// @param alternatives the meanings that the user may have intended instead
public record ColumnGuess(int position, String statement, List<Target> alternatives) {
    private static final Target ADDRESS = Target.of(MachineField.ADDRESS);
    private static final Target BMC_ADDRESS = Target.of(MachineField.BMC_ADDRESS);

    public ColumnGuess {
        alternatives = List.copyOf(alternatives);
    }

    /// The guesses that the user has not changed. The headers of inventory programs have a known meaning.
    public static List<ColumnGuess> in(ColumnMapping mapping) {
        List<ColumnGuess> guesses = new ArrayList<>();
        if (!mapping.hasNames() || mapping.listsSwitches() || Origin.of(mapping.sheet()) != Origin.OTHER) {
            return guesses;
        }
        List<Target> proposed = ColumnMapping.of(mapping.sheet()).targets();
        for (int at = 0; at < proposed.size(); at++) {
            if (proposed.get(at).equals(mapping.targets().get(at)) && !mapping.sheet().isEmptyColumn(at)) {
                of(mapping, at).ifPresent(guesses::add);
            }
        }
        return guesses;
    }

    private static Optional<ColumnGuess> of(ColumnMapping mapping, int at) {
        String title = mapping.sheet().title(at);
        Target target = mapping.targets().get(at);
        Optional<MachineField> usual = TableWords.BUNDLED.header(title).map(TableWords.Header::field);
        if (usual.equals(Optional.of(MachineField.ADDRESS)) && Word.MANAGEMENT.occursIn(title)) {
            return ofManagementAddress(mapping, at);
        }
        // A bond has a note of its own.
        boolean followsFromValues = usual.isPresent() ? target.isUsed() && !target.is(usual.get()) && !target.is(MachineField.BOND_SWITCH)
                : target.is(MachineField.ROLE) || target.is(MachineField.RUNS_ON)
                        || target.equals(Target.PARTNER) && Word.PAIR.matches(title);
        return Optional.of(new ColumnGuess(at, "%s is read as \"%s\".".formatted(title, target.title()), List.of(Target.IGNORE)))
                .filter(_ -> followsFromValues);
    }

    private static Optional<ColumnGuess> ofManagementAddress(ColumnMapping mapping, int at) {
        String title = mapping.sheet().title(at);
        if (mapping.targets().get(at).isUsed()) {
            return Optional.of(new ColumnGuess(at, title + " is read as the address that the cluster uses (link 0).",
                    List.of(Target.IGNORE)));
        }
        List<Target> free = List.of(ADDRESS, BMC_ADDRESS).stream().filter(target -> !mapping.targets().contains(target)).toList();
        return Optional.of(new ColumnGuess(at, title + " is ignored, because it can be the address of the machine or of its BMC.", free))
                .filter(_ -> free.contains(BMC_ADDRESS) && !mapping.sheet().isSetAside(at) && !SheetSelection.listsOnlyPairs(mapping));
    }
}
