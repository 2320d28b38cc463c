package org.quorate.spreadsheet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.compose.hosts.CellValues;
import org.quorate.compose.hosts.MachineTable;
import org.quorate.compose.hosts.RangeRow;
import org.quorate.finding.FileProblem;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.spreadsheet.Sheet.Line;

/// Merges the included tables into a design: first the machines, then the switches and pairs that refer to them.
final class TablesImport {

    private final List<TableChoices> tables;
    /// Each of these maps is by the index of the table.
    private final Map<Integer, TableChoices> ofMachines = new TreeMap<>();
    private final Map<Integer, TableChoices> ofSwitches = new TreeMap<>();
    private final Map<Integer, SheetRows> read = new TreeMap<>();
    /// The problems with ranges, switches and pairs.
    private final Map<Integer, SheetProblems> problems = new TreeMap<>();

    /// @throws UnusableFileException if the ranges of a sheet exceed its limit
    TablesImport(List<TableChoices> tables, Design design, Facts facts) throws UnusableFileException {
        this.tables = tables;
        Predicate<String> exists = RangeRow.namesIn(design.topology());
        boolean hasSecondLink = hasSecondLink(design, facts);
        Map<Sheet.Source, Integer> rowCounts = new HashMap<>();
        for (int index = 0; index < tables.size(); index++) {
            int at = index;
            if (tables.get(at).included()) {
                SheetProblems own = new SheetProblems(tables.get(at).sheet());
                problems.put(at, own);
                tables.get(at).mapping().reportUnusable(own);
                TableChoices chosen = tables.get(at);
                TableChoices linked = hasSecondLink ? chosen.withMapping(BondColumns.asLinks(chosen.mapping(), own)) : chosen;
                Sheet.Source source = chosen.sheet().source();
                TableChoices expanded = RangeRows.expanded(linked, Sheet.MOST_ROWS - rowCounts.getOrDefault(source, 0), exists, own);
                rowCounts.merge(source, expanded.sheet().rows().size(), Integer::sum);
                MixedTable parts = MixedTable.of(expanded);
                parts.machines().ifPresent(table -> ofMachines.put(at, table));
                parts.switches().filter(table -> table.sheet().errors().isEmpty()).ifPresent(table -> ofSwitches.put(at, table));
            }
        }
    }

    private boolean hasSecondLink(Design design, Facts facts) {
        return tables.stream().anyMatch(table -> table.included() && BondColumns.hasSecondAddress(table.mapping()))
                || BondColumns.hasSecondLink(MachineTable.hosts(design, facts))
                || BondColumns.hasSecondLink(MachineTable.vms(design, facts));
    }

    SheetImport into(Design design, Facts facts) {
        MachineList machines = machines(design, facts);
        PairRows pairs = new PairRows();
        ClusterColumn clusters = new ClusterColumn();
        readRelations(design, pairs, clusters);
        if (ofMachines.values().stream().map(TableChoices::mapping).allMatch(SheetSelection::listsOnlyPairs)) {
            pairs.addPartners(machines);
        }
        pairs.implyRoles(machines);
        Design merged = clusters.write(pairs.write(withSwitches(machines.write())));
        List<SheetImport.Row> rows = read.entrySet().stream().flatMap(table -> table.getValue().rows(table.getKey()).stream()).toList();
        return new SheetImport(design, merged, allProblems(), rows, false);
    }

    private MachineList machines(Design design, Facts facts) {
        MachineList machines = new MachineList(design, facts);
        List<Integer> main = ofMachines.keySet().stream().filter(at -> !SheetSelection.isSupplement(tables.get(at).mapping())).toList();
        for (int at : Stream.concat(main.stream(), ofMachines.keySet().stream()).distinct().toList()) {
            TableChoices table = Objects.requireNonNull(ofMachines.get(at));
            read.put(at, new SheetRows(table, machines, design.topology(), main.isEmpty() || main.contains(at)));
        }
        return machines;
    }

    private Design withSwitches(Design design) {
        if (ofSwitches.isEmpty()) {
            return design;
        }
        SwitchRows switches = new SwitchRows(design);
        ofSwitches.forEach((at, table) -> switches.read(table, problemsOf(at)));
        return switches.design();
    }

    private void readRelations(Design design, PairRows pairs, ClusterColumn clusters) {
        ofMachines.forEach((at, table) -> {
            ColumnMapping mapping = table.mapping();
            if (mapping.hasPairs() || mapping.targets().contains(Target.CLUSTER)) {
                List<Line> lines = importedLines(at, table);
                CellReader cells = new CellReader(mapping, lines, false, design.topology(), problemsOf(at));
                pairs.read(mapping, lines, cells, problemsOf(at));
                clusters.read(mapping, lines, cells, problemsOf(at));
            }
        });
    }

    /// A machine can have several rows, of which only the first is listed.
    private List<Line> importedLines(int at, TableChoices table) {
        Set<Integer> first = new HashSet<>();
        Set<Integer> skipped = new HashSet<>();
        Objects.requireNonNull(read.get(at)).rows(at).forEach(row -> (row.kind().isPresent() ? first : skipped).add(row.line()));
        int nameAt = table.mapping().namePosition();
        List<Line> lines = table.sheet().rows();
        Set<String> names = lines.stream().filter(line -> first.contains(line.number())).map(line -> CellValues.nameKey(line.cell(nameAt)))
                .collect(Collectors.toSet());
        return lines.stream().filter(line -> first.contains(line.number()) || !skipped.contains(line.number()))
                .filter(line -> names.contains(CellValues.nameKey(line.cell(nameAt)))).toList();
    }

    private SheetProblems problemsOf(int at) {
        return Objects.requireNonNull(problems.get(at));
    }

    private List<FileProblem> allProblems() {
        List<FileProblem> all = new ArrayList<>();
        problems.forEach((at, own) -> {
            Sheet sheet = tables.get(at).sheet();
            SheetRows rows = read.get(at);
            Stream<FileProblem> general = rows != null ? rows.problems().stream()
                    : Stream.concat(sheet.notes().stream(), tables.get(at).mapping().problems().stream());
            Stream.concat(general, own.all().stream()).map(problem -> problem.in(sheet.source().place())).distinct()
                    .sorted(Comparator.comparingInt(FileProblem::line).thenComparingInt(FileProblem::column)).forEach(all::add);
        });
        return all;
    }
}
