package org.quorate.spreadsheet;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.compose.hosts.CellValues;
import org.quorate.compose.hosts.MachineColumn;
import org.quorate.compose.hosts.MachineField;
import org.quorate.spreadsheet.TableWords.Word;
import org.quorate.text.NameRanges;

/// Recognises tables of switches and of pairs, and the columns of a host table that name a partner or a switch.
final class RelationColumns {

    private static final Target NAME = Target.of(MachineField.NAME);

    private final ColumnMapping machines;
    private final Sheet sheet;
    private final List<Target> targets;

    /// @param machines the meanings that the columns have in a table of machines
    RelationColumns(ColumnMapping machines) {
        this.machines = machines;
        sheet = machines.sheet();
        targets = new ArrayList<>(machines.targets());
    }

    /// Whether a line is the header of a table of switches or of pairs. Such a header needs no column for the names of machines.
    static boolean isHeader(Sheet.Line line) {
        Predicate<Word> has = word -> line.texts().anyMatch(word::matches);
        boolean hasRack = line.texts().anyMatch(cell -> TableWords.BUNDLED.means(cell, MachineField.RACK));
        boolean isOfSwitches = has.test(Word.SWITCH_NAME) && (has.test(Word.UPLINK) || hasRack);
        boolean isOfPairs = has.test(Word.PAIR_FIRST) && has.test(Word.PAIR_SECOND) || has.test(Word.PAIR) && has.test(Word.PAIR_MEMBERS);
        return (isOfSwitches || isOfPairs) && !TableFinder.hasNumber(line);
    }

    ColumnMapping mapping() {
        int switchAt = switchNames();
        if (switchAt >= 0) {
            mapSwitches(switchAt);
        } else if (!mapPairs()) {
            mapPartners();
            mapSwitchesOfHosts();
        }
        if (switchAt < 0) {
            mapCluster();
        }
        return new ColumnMapping(sheet, targets);
    }

    /// An inventory program means a cluster of hypervisors. A column of answers or roles tells only whether a row is a member.
    private void mapCluster() {
        int at = first(Word.CLUSTER);
        if (at < 0 || Origin.of(sheet) != Origin.OTHER || targets.get(at).isUsed() && !targets.get(at).equals(Target.PAIR)) {
            return;
        }
        if (values(at).anyMatch(text -> !Word.YES.matches(text) && !Word.NO.matches(text) && TableWords.BUNDLED.role(text).isEmpty())) {
            targets.set(at, Target.CLUSTER);
        }
    }

    /// -1 if the table does not list switches.
    private int switchNames() {
        int own = first(Word.SWITCH_NAME);
        int name = machines.position(MachineField.NAME);
        if (Origin.of(sheet) == Origin.RVTOOLS) {
            return -1;
        }
        if (hasTitle(Word.SWITCH) && (own < 0 || name < 0)) {
            return Math.max(own, name);
        }
        boolean hasUplinks = uplinks().findAny().isPresent();
        if (own == sheet.header().start()) {
            boolean hasOnlyPlaces = name < 0 && machines.position(MachineField.RACK) >= 0 && !SheetSelection.hasMachineColumn(machines);
            return hasUplinks || hasOnlyPlaces ? own : -1;
        }
        if (!hasUplinks || SheetSelection.hasMachineColumn(machines)) {
            return -1;
        }
        if (name < 0) {
            return own;
        }
        return own < 0 && hasTitle(Word.NETWORK) && Word.ANY_NAME.matches(sheet.title(name)) ? name : -1;
    }

    /// Whether the table's heading or sheet has a word, and does not also mention machines.
    private boolean hasTitle(Word word) {
        String file = sheet.source().file().replaceFirst("(?s).*[/\\\\]", "");
        String source = sheet.source().isWorkbook() ? sheet.source().name() : file;
        String title = word.occursIn(sheet.heading()) ? sheet.heading() : source;
        boolean hasOtherHeading = Stream.of(Word.HOST, Word.VM, Word.MACHINES).anyMatch(other -> other.matches(sheet.heading()));
        return word.occursIn(title) && !hasOtherHeading
                && Stream.of(Word.HOST, Word.VM, Word.MACHINES).noneMatch(other -> other.occursIn(title));
    }

    private void mapSwitches(int nameAt) {
        targets.replaceAll(target -> target.is(MachineField.RACK) || target.is(MachineField.SITE) ? target : Target.IGNORE);
        positions().filter(sheet::isSetAside).forEach(at -> targets.set(at, Target.IGNORE));
        uplinks().forEach(at -> targets.set(at, Target.UPLINK));
        targets.set(nameAt, Target.SWITCH_NAME);
    }

    /// A header can end in a number or letter, as in `Uplink 2`.
    private IntStream uplinks() {
        return positions().filter(at -> Word.UPLINK.matches(title(at)) || Word.UPLINK.matches(title(at).replaceFirst("(?i)[1-8a-d]$", "")));
    }

    /// In a table with one row per pair, the other columns describe the pair and not its first node.
    private boolean mapPairs() {
        if (SheetSelection.hasMachineColumn(machines)) {
            return false;
        }
        int label = first(Word.PAIR) >= 0 ? first(Word.PAIR) : first(Word.PAIR_LABEL);
        int one = first(Word.PAIR_FIRST);
        int other = Math.max(first(Word.PAIR_SECOND), first(Word.PARTNER));
        if (one >= 0 && other >= 0 && hasNames(one) && hasNames(other) && (!machines.hasNames() || hasTitle(Word.PAIRS))) {
            mapOnly(one, other, Target.PARTNER);
            if (label >= 0 && machines.hasOwnValues(label)) {
                targets.set(label, Target.PAIR);
            }
            return true;
        }
        int members = first(Word.PAIR_MEMBERS);
        if (members >= 0 && label >= 0 && !machines.hasNames() && (first(Word.PAIR) >= 0 || hasTitle(Word.PAIRS))) {
            mapOnly(members, label, Target.PAIR);
            return true;
        }
        return false;
    }

    private void mapOnly(int nameAt, int otherAt, Target other) {
        targets.replaceAll(_ -> Target.IGNORE);
        targets.set(nameAt, NAME);
        targets.set(otherAt, other);
    }

    private void mapPartners() {
        int partner = first(Word.PARTNER);
        int pair = first(Word.PAIR);
        if (partner >= 0 && hasNames(partner)) {
            targets.set(partner, Target.PARTNER);
        } else if (pair >= 0 && values(pair).anyMatch(text -> !Word.YES.matches(text) && !Word.NO.matches(text))) {
            targets.set(pair, namesPartners(pair) ? Target.PARTNER : Target.PAIR);
        }
    }

    /// Below the header `Pair`, a cell has either the other node or a label that both nodes share.
    private boolean namesPartners(int at) {
        // A sheet with more machines is refused. A column with over two names for each machine lists groups.
        List<String> listed = names(machines.namePosition()).limit(Sheet.MOST_ROWS).toList();
        Set<String> names = Set.copyOf(listed);
        int most = 2 * listed.size();
        List<String> values = names(at).limit(most + 1L).toList();
        return values.size() <= most && values.stream().anyMatch(names::contains) && Set.copyOf(values).size() * 2 > values.size();
    }

    /// The uplink of a host is its switch.
    private void mapSwitchesOfHosts() {
        if (machines.position(MachineField.SWITCH) >= 0) {
            return;
        }
        int[] columns = uplinks().filter(at -> !targets.get(at).isUsed() && hasNames(at)).limit(MachineColumn.MOST).toArray();
        for (int link = 0; link < columns.length; link++) {
            targets.set(columns[link], Target.of(new MachineColumn(MachineField.SWITCH, link)));
        }
    }

    /// Whether a column has more than answers, addresses, speeds and ports.
    private boolean hasNames(int at) {
        return values(at).anyMatch(text -> Character.isLetter(text.charAt(0)) && !Word.YES.matches(text) && !Word.NO.matches(text)
                && !text.matches("(?i)(eth?|en[a-z]|gi|te|bond|ib|port ?)\\d[\\w/]*"));
    }

    private Stream<String> names(int at) {
        return values(at).flatMap(text -> NameRanges.listOrItems(text).stream()).map(CellValues::nameKey);
    }

    private Stream<String> values(int at) {
        return sheet.rows().stream().filter(row -> row.hasValue(at)).map(row -> row.cell(at));
    }

    private int first(Word word) {
        return positions().filter(at -> word.matches(title(at))).findFirst().orElse(-1);
    }

    private String title(int at) {
        return sheet.isSetAside(at) ? "" : TableWords.withoutRemark(sheet.title(at));
    }

    private IntStream positions() {
        return IntStream.range(0, targets.size());
    }
}
