package org.quorate.spreadsheet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.quorate.compose.hosts.CellValues;
import org.quorate.compose.hosts.MachineField;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.spreadsheet.Sheet.Line;

/// Assigns the columns of a sheet to those of the host or VM table.
///
/// @param targets one per header
public record ColumnMapping(Sheet sheet, List<Target> targets) {

    public ColumnMapping {
        targets = List.copyOf(targets);
    }

    public static ColumnMapping of(Sheet sheet) {
        return BondColumns.proposed(new RelationColumns(new ColumnRecognition(sheet, HiddenColumns.replaced(sheet)).mapping()).mapping());
    }

    /// The positions of a header, whatever its letter case and punctuation.
    public List<Integer> positions(String header) {
        return all().filter(at -> TableWords.key(sheet.title(at)).equals(TableWords.key(header))).boxed().toList();
    }

    List<Integer> positions(MachineField field) {
        return all().filter(at -> targets.get(at).is(field)).boxed().toList();
    }

    /// -1 if no header is assigned to the field.
    int position(MachineField field) {
        return positions(field).stream().findFirst().orElse(-1);
    }

    public boolean hasNames() {
        return namePosition() >= 0;
    }

    /// Of the names of machines or switches; -1 if there are none.
    int namePosition() {
        return listsSwitches() ? targets.indexOf(Target.SWITCH_NAME) : position(MachineField.NAME);
    }

    public boolean listsSwitches() {
        return targets.contains(Target.SWITCH_NAME);
    }

    boolean hasPairs() {
        return targets.contains(Target.PARTNER) || pairPosition() >= 0;
    }

    /// Of the labels of pairs; -1 if there are none. In a table with one row per pair, the name of its cluster can be the label.
    int pairPosition() {
        int cluster = targets.indexOf(Target.CLUSTER);
        if (targets.contains(Target.PAIR) || cluster < 0 || SheetSelection.hasMachineColumn(this)) {
            return targets.indexOf(Target.PAIR);
        }
        boolean hasRowPerPair = hasNames() && TableWords.Word.PAIR_MEMBERS.matches(sheet.title(namePosition()))
                || targets.contains(Target.PARTNER) && hasOwnValues(cluster);
        return hasRowPerPair ? cluster : -1;
    }

    /// A value that several rows share is not the name of one pair.
    boolean hasOwnValues(int at) {
        List<String> values = sheet.rows().stream().filter(row -> row.hasValue(at)).map(row -> CellValues.nameKey(row.cell(at))).toList();
        return values.stream().distinct().count() == values.size();
    }

    private IntStream all() {
        return IntStream.range(0, targets.size());
    }

    /// Another header that had this target is then ignored, unless the two complement each other.
    public ColumnMapping with(int position, Target target) {
        List<Target> changed = new ArrayList<>(targets);
        all().filter(at -> target.isSameColumn(targets.get(at)) && !complement(sheet, target, at, position))
                .forEach(at -> changed.set(at, Target.IGNORE));
        changed.set(position, target);
        return new ColumnMapping(sheet, changed);
    }

    /// Whether two columns give a size for different rows, as cores do for hosts and vCPUs for VMs.
    static boolean complement(Sheet sheet, Target target, int one, int other) {
        return (target.is(MachineField.CPUS) || target.is(MachineField.MEMORY)) && sheet.rows().stream()
                .noneMatch(row -> row.hasValue(one) && row.hasValue(other) && !Remarks.isTotal(row, row.start()));
    }

    /// The positions of the columns that are not assigned.
    public List<Integer> ignored() {
        return all().filter(at -> !targets.get(at).isUsed() && !sheet.isEmptyColumn(at)).boxed().toList();
    }

    /// The rows that describe machines, without those in which a password may have moved.
    List<Line> machineRows() {
        RowShape shape = new RowShape(this);
        int nameAt = namePosition();
        return sheet.rows().stream().filter(row -> !Remarks.isRemark(sheet, row, nameAt) && shape.problem(row).isEmpty()).toList();
    }

    /// The first value of each column. Passwords are omitted.
    public List<String> examples() {
        List<Line> rows = machineRows();
        List<Integer> secrets = sheet.secretColumns();
        return all().mapToObj(at -> secrets.contains(at) ? ""
                : rows.stream().map(row -> row.cell(at)).filter(text -> !CellReader.mayHoldPassword(targets.get(at), text))
                        .flatMap(String::lines).findFirst().orElse(""))
                .toList();
    }

    /// Why the table cannot be imported with this mapping.
    public List<FileProblem> problems() {
        List<FileProblem> problems = new ArrayList<>(sheet.errors());
        int line = sheet.header().number();
        if (problems.isEmpty() && !hasNames()) {
            problems.add(new FileProblem(Severity.ERROR, line, 0,
                    "No column contains the names. Add a header row with Name, or map a header of this row to Name."));
        }
        if (hasNames() && !listsSwitches() && targets.contains(Target.UPLINK)) {
            problems.add(new FileProblem(Severity.ERROR, line, targets.indexOf(Target.UPLINK) + 1,
                    "Only switches have uplinks. Map the names to Name of a switch, or map this column to the switch of a link."));
        }
        all().forEach(at -> rival(at).ifPresent(first -> problems.add(new FileProblem(Severity.ERROR, line, at + 1,
                "The columns \"%s\" and \"%s\" both mean %s. Map one of them to another column, or ignore it."
                        .formatted(sheet.title(first), sheet.title(at), targets.get(at).title())))));
        return problems;
    }

    /// Reports the assigned columns that this table cannot use.
    void reportUnusable(SheetProblems problems) {
        for (int at = 0; at < targets.size(); at++) {
            Target target = targets.get(at);
            boolean isOfMachines = target.is(MachineField.ROLE)
                    || List.of(Target.KIND, Target.SOCKETS, Target.PARTNER, Target.PAIR, Target.CLUSTER).contains(target);
            String skipped = "The column %s was skipped. ".formatted(sheet.title(at));
            if (listsSwitches() && isOfMachines) {
                problems.add(Severity.WARNING, sheet.header(), at, skipped + "It does not apply to a switch.");
            } else if (target.equals(Target.SOCKETS)
                    && positions(MachineField.CPUS).stream().map(sheet::title).allMatch(TableWords.Word.VIRTUAL_CPUS::matches)) {
                problems.add(Severity.WARNING, sheet.header(), at, skipped + "Map the column with the cores per socket to CPUs.");
            }
        }
    }

    private Optional<Integer> rival(int at) {
        Target target = targets.get(at);
        return IntStream.range(0, at).filter(other -> target.isSameColumn(targets.get(other)) && !complement(sheet, target, at, other))
                .boxed().findFirst();
    }
}
