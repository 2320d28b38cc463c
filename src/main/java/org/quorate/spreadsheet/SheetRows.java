package org.quorate.spreadsheet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.compose.hosts.MachineColumn;
import org.quorate.compose.hosts.MachineField;
import org.quorate.compose.hosts.MachineKind;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.model.Topology;
import org.quorate.spreadsheet.Sheet.Line;
import org.quorate.spreadsheet.TableWords.Word;
import org.quorate.text.Count;

/// Selects the rows of one table that describe machines, and adds them to a list. Each other row is reported.
final class SheetRows {

    private final TableChoices choices;
    private final ColumnMapping mapping;
    private final Sheet sheet;
    private final MachineList machines;
    private final SheetProblems problems;
    private final RowKinds kinds;
    private final boolean addsMachines;
    private final int nameAt;
    private final int roleAt;
    private final int hostAt;
    private final int kindAt;
    private final List<Integer> templateColumns;
    private final List<Integer> statusColumns;
    /// Of a row without a name of its own. Inventory programs allow such rows, so they do not stop the import.
    private final Severity unnamed;
    private final Map<ListedMachine, List<RowMerger.Row>> listed = new LinkedHashMap<>();
    private final List<Line> skipped = new ArrayList<>();
    /// The lines that the user has included although they are struck through.
    private final Set<Integer> chosenStruck = new HashSet<>();
    private final Set<String> unknownRoles = new LinkedHashSet<>();

    /// @param addsMachines false: the table only completes the machines of the design and of other tables
    SheetRows(TableChoices choices, MachineList machines, Topology topology, boolean addsMachines) {
        this.addsMachines = addsMachines;
        this.choices = choices;
        this.machines = machines;
        mapping = choices.mapping();
        sheet = choices.sheet();
        problems = new SheetProblems(sheet);
        kinds = new RowKinds(choices, sheet.rows());
        nameAt = mapping.position(MachineField.NAME);
        roleAt = mapping.position(MachineField.ROLE);
        hostAt = mapping.position(MachineField.RUNS_ON);
        kindAt = mapping.targets().indexOf(Target.KIND);
        templateColumns = mapping.ignored().stream().filter(at -> Word.TEMPLATE.matches(sheet.title(at))).toList();
        statusColumns = mapping.ignored().stream().filter(at -> Word.STATUS.matches(sheet.title(at))).toList();
        unnamed = Origin.of(sheet) == Origin.OTHER ? Severity.ERROR : Severity.WARNING;
        reportColumnsSetAside();
        if (nameAt >= 0 && sheet.errors().isEmpty()) {
            read(topology);
        }
    }

    private void reportColumnsSetAside() {
        for (int at = 0; at < mapping.targets().size(); at++) {
            boolean isUsed = mapping.targets().get(at).isUsed();
            if (sheet.isSetAside(at) && (isUsed || TableWords.BUNDLED.header(sheet.title(at)).isPresent())) {
                String state = sheet.header().is(at, Mark.STRUCK_THROUGH) ? "struck through" : "hidden";
                problems.add(Severity.WARNING, sheet.header(), at,
                        "The column %s is %s, %s.".formatted(sheet.title(at), state, isUsed ? "but is imported" : "and was skipped"));
            }
        }
    }

    private void read(Topology topology) {
        List<Line> lines = selected();
        boolean onlyVms = lines.stream().allMatch(line -> kind(line).kind() == MachineKind.VM);
        CellReader cells = new CellReader(mapping, lines, onlyVms, topology, problems);
        lines.stream().filter(line -> cells.isOneName(line, nameAt(line))).forEach(line -> add(line, cells));
        RowMerger merger = new RowMerger(mapping, List.copyOf(listed.values()));
        listed.forEach((machine, rows) -> merger.merged(rows).forEach(machine::put));
        if (!unknownRoles.isEmpty()) {
            problems.add(Severity.WARNING, sheet.header(), roleAt,
                    "Rows with %s%s get no role in the cluster. To create nodes, map the role values."
                            .formatted(Count.form(unknownRoles.size(), "an unknown role", "unknown roles"), problems.quoted(unknownRoles)));
        }
    }

    private List<Line> selected() {
        RowShape shape = new RowShape(mapping);
        List<Line> lines = new ArrayList<>();
        for (Line line : sheet.rows()) {
            if (Remarks.isRepeatedHeader(sheet, line)) {
                continue;
            }
            Optional<String> misshapen = shape.problem(line);
            Optional<String> reason = choices.lines().containsKey(line.number()) ? Optional.empty() : reasonToSkip(line);
            reason.ifPresent(text -> problems.row(line.hidden() || isStruckThrough(line) ? Severity.WARNING : Severity.INFO, line, text));
            if (!choices.lines().getOrDefault(line.number(), reason.isEmpty())) {
                if (misshapen.isEmpty() && !name(line).isEmpty()) {
                    skipped.add(line);
                    machines.exclude(name(line));
                }
            } else if (misshapen.isPresent()) {
                problems.row(Severity.ERROR, line, misshapen.get());
            } else if (name(line).isEmpty()) {
                problems.row(unnamed, line, "This row has no name, and is not imported. Enter the name, or delete the row.");
            } else if (isStruckThrough(line)) {
                chosenStruck.add(line.number());
                lines.add(line.without(Mark.STRUCK_THROUGH));
            } else {
                lines.add(line);
            }
        }
        return lines;
    }

    private Optional<String> reasonToSkip(Line line) {
        if (Remarks.isRemark(sheet, line, nameAt) && !machines.isInDesign(name(line))) {
            return Optional.of("This row is a total or a remark, and was skipped.");
        }
        if (!addsMachines && !machines.contains(name(line))) {
            return Optional.of("No table of hosts or VMs has this name, so the row was skipped.");
        }
        if (line.hidden()) {
            return Optional.of("This row is hidden or filtered out, and was skipped.");
        }
        if (isStruckThrough(line)) {
            return Optional.of("The name is struck through, so the row was skipped.");
        }
        if (templateColumns.stream().map(line::value).anyMatch(Word.YES::matches)) {
            return Optional.of("This row is a template or a placeholder, and was skipped.");
        }
        if (statusColumns.stream().map(line::value).anyMatch(Word.RETIRED::matches)) {
            return Optional.of("This machine is retired, and was skipped.");
        }
        MachineKind kind = kind(line).kind();
        if (choices.role(line.value(roleAt), kind).equals(Optional.of(RoleChoice.SKIP))) {
            return Optional.of("This row was skipped for its role%s.".formatted(problems.quoted(List.of(line.value(roleAt)))));
        }
        return Optional.of("This row is neither a host nor a VM, and was skipped.")
                .filter(_ -> kind == MachineKind.HOST && TableWords.isEquipment(line.value(kindAt)));
    }

    private boolean isStruckThrough(Line line) {
        return line.is(nameAt(line), Mark.STRUCK_THROUGH);
    }

    /// In a table with the columns Host and VM, a row without a VM describes the host.
    private int nameAt(Line line) {
        boolean isHost = TableWords.BUNDLED.isUnknown(line.cell(nameAt)) && !TableWords.BUNDLED.isUnknown(line.cell(hostAt))
                && hostAt < nameAt && Word.VM.matches(sheet.title(nameAt));
        return isHost ? hostAt : nameAt;
    }

    private String name(Line line) {
        String name = line.cell(nameAt(line));
        return name.equals(Origin.UNNAMED_IN_NETBOX) ? "" : name;
    }

    private RowKinds.Decision kind(Line line) {
        return nameAt(line) == nameAt ? kinds.of(line) : new RowKinds.Decision(MachineKind.HOST, RowKinds.Evidence.STATED);
    }

    private void add(Line line, CellReader cells) {
        RowKinds.Decision kind = kind(line);
        ListedMachine machine = machines.provide(new SourcedValue(name(line), line, nameAt(line), problems), kind).orElse(null);
        if (machine == null) {
            return;
        }
        List<RowMerger.Row> rows = listed.computeIfAbsent(machine, _ -> new ArrayList<>());
        if (!rows.isEmpty() && Origin.of(sheet) != Origin.OTHER) {
            // In an inventory program, two rows are two machines.
            problems.row(unnamed, line,
                    "%s is already listed on line %d. Keep one row for it.".formatted(name(line), rows.getFirst().line().number()));
            return;
        }
        machine.decide(kind);
        Map<MachineColumn, SourcedValue> values = cells.values(line);
        if (line.cell(hostAt).equals(name(line))) {
            values.remove(MachineColumn.of(MachineField.RUNS_ON));
        }
        rows.add(new RowMerger.Row(line, values));
        values.forEach((column, value) -> {
            if (column.field() == MachineField.BOND_SWITCH && BondColumns.named(sheet.title(value.at())).isEmpty()) {
                problems.add(Severity.INFO, sheet.header(), value.at(), ("%s is read as a further switch of a bond, on the network of "
                        + "link 0. For a separate link, add a column Ring%d IP, or map this column to switch-%2$d.")
                        .formatted(sheet.title(value.at()), column.index()));
            }
        });
        if (cells.isReadable(line, roleAt)) {
            addRole(line, values);
            if (line.hasValue(roleAt) || TableWords.BUNDLED.role(line.cell(roleAt)).isPresent()) {
                machine.markRoleText();
            }
        }
        if (cells.isReadable(line, kindAt) && line.hasValue(kindAt) && kind.evidence() == RowKinds.Evidence.NONE) {
            problems.cell(Severity.WARNING, line, kindAt, "The value means neither host nor VM.");
        }
    }

    private void addRole(Line line, Map<MachineColumn, SourcedValue> values) {
        String value = line.value(roleAt);
        Optional<RoleChoice> choice = choices.role(value);
        choice.flatMap(RoleChoice::role)
                .ifPresent(
                        role -> values.put(MachineColumn.of(MachineField.ROLE), new SourcedValue(role.title(), line, roleAt, problems)));
        if (choice.isEmpty() && line.hasValue(roleAt)) {
            unknownRoles.add(value);
        }
    }

    /// @param table the index of this table
    List<SheetImport.Row> rows(int table) {
        List<SheetImport.Row> rows = new ArrayList<>();
        listed.forEach((machine, merged) -> {
            Line first = merged.getFirst().line();
            boolean isProposed = !chosenStruck.contains(first.number()) && reasonToSkip(first).isEmpty();
            rows.add(new SheetImport.Row(table, first.number(), machine.name().text(), Optional.of(machine.kind()), isProposed));
        });
        skipped.forEach(
                line -> rows.add(new SheetImport.Row(table, line.number(), name(line), Optional.empty(), reasonToSkip(line).isEmpty())));
        rows.sort(Comparator.comparingInt(SheetImport.Row::line));
        return rows;
    }

    List<FileProblem> problems() {
        return Stream.of(sheet.notes(), mapping.problems(), problems.all()).flatMap(List::stream).distinct()
                .sorted(Comparator.comparingInt(FileProblem::line).thenComparingInt(FileProblem::column))
                .map(problem -> problem.in(sheet.source().place())).toList();
    }
}
