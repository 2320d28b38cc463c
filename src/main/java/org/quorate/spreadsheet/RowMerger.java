package org.quorate.spreadsheet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.address.IpAddress;
import org.quorate.compose.hosts.CellValues;
import org.quorate.compose.hosts.MachineColumn;
import org.quorate.compose.hosts.MachineField;
import org.quorate.finding.Severity;
import org.quorate.spreadsheet.Sheet.Line;
import org.quorate.spreadsheet.TableWords.Word;

/// Merges the rows that one table has for a machine. With one row per cable, each further row is the next link or power supply.
final class RowMerger {

    private static final MachineColumn ADDRESS = MachineColumn.of(MachineField.ADDRESS);
    private static final List<Predicate<MachineField>> CABLES = List.of(MachineField::isPerLink, MachineField::isPerSupply);

    private final ColumnMapping mapping;
    private final int nameAt;
    /// The columns that name an interface or its network.
    private final List<Integer> cableColumns;
    private final boolean repeatsMostNames;
    /// The position of each network among those of the table.
    private final Map<String, Integer> networks = new HashMap<>();

    record Row(Line line, Map<MachineColumn, SourcedValue> values) {}

    RowMerger(ColumnMapping mapping, List<List<Row>> machines) {
        this.mapping = mapping;
        nameAt = mapping.position(MachineField.NAME);
        cableColumns = mapping.ignored().stream().filter(at -> Word.CABLE.matches(mapping.sheet().title(at))).toList();
        repeatsMostNames = machines.stream().filter(rows -> rows.size() > 1).count() * 2 > machines.size();
        machines.stream().flatMap(List::stream).filter(row -> row.values().containsKey(ADDRESS))
                .forEach(row -> networks.putIfAbsent(network(row), networks.size()));
    }

    /// A row that contradicts another is reported, and gives no value.
    Map<MachineColumn, SourcedValue> merged(List<Row> rows) {
        boolean hasRowPerCable = !cableColumns.isEmpty() || repeatsMostNames
                || rows.stream().map(Row::line).anyMatch(line -> line.is(nameAt, Mark.CONTINUED) || line.is(nameAt, Mark.DITTO));
        Map<MachineColumn, SourcedValue> merged = new LinkedHashMap<>();
        for (Row row : inOrderOfLinks(rows)) {
            Map<MachineColumn, SourcedValue> values = withBmcInterface(row);
            if (hasRowPerCable) {
                for (Predicate<MachineField> cable : CABLES) {
                    values = onFreeCable(values, cable, merged);
                }
            }
            Optional<MachineColumn> contradicted = contradicted(values, merged);
            if (contradicted.isPresent()) {
                refuse(values, contradicted.get(), merged);
            } else {
                values.forEach((column, value) -> add(column, value, row, merged));
            }
        }
        return merged;
    }

    /// A link must be the same network on all machines, and the cluster's own network comes first.
    private List<Row> inOrderOfLinks(List<Row> rows) {
        if (cableColumns.isEmpty()) {
            return rows;
        }
        List<Row> sorted = new ArrayList<>(rows);
        sorted.sort(Comparator.comparing((Row row) -> !row.values().containsKey(ADDRESS))
                .thenComparing(row -> !names(row, Word.CLUSTER_NETWORK)).thenComparing(row -> networks.getOrDefault(network(row), 0)));
        return sorted;
    }

    private String network(Row row) {
        int at = cableColumns.stream().filter(each -> Word.NETWORK_HEADER.matches(mapping.sheet().title(each))).findFirst().orElse(-1);
        return TableWords.key(row.line().value(at));
    }

    private boolean names(Row row, Word word) {
        return cableColumns.stream().anyMatch(at -> word.occursIn(row.line().value(at).replaceAll("\\d", "")));
    }

    /// The address and the switch of an interface such as `iDRAC` belong to the BMC.
    private Map<MachineColumn, SourcedValue> withBmcInterface(Row row) {
        if (mapping.position(MachineField.BMC_ADDRESS) >= 0 || !names(row, Word.BMC)) {
            return row.values();
        }
        Map<MachineColumn, MachineColumn> ofBmc = Map.of(ADDRESS, MachineColumn.of(MachineField.BMC_ADDRESS),
                MachineColumn.of(MachineField.SWITCH), MachineColumn.of(MachineField.BMC_SWITCH));
        Map<MachineColumn, SourcedValue> values = new LinkedHashMap<>();
        row.values().forEach((column, value) -> values.put(ofBmc.getOrDefault(column, column), value));
        return values;
    }

    /// Moves the values of one cable to the first link or supply that they do not contradict.
    private Map<MachineColumn, SourcedValue> onFreeCable(Map<MachineColumn, SourcedValue> values, Predicate<MachineField> cable,
            Map<MachineColumn, SourcedValue> merged) {
        boolean hasColumnsPerCable = mapping.targets().stream().flatMap(target -> target.column().stream())
                .anyMatch(column -> cable.test(column.field()) && column.index() > 0);
        boolean hasList = values.keySet().stream().anyMatch(column -> cable.test(column.field()) && column.index() > 0);
        if (hasColumnsPerCable || hasList) {
            return values;
        }
        for (int index = 0; index < MachineColumn.MOST; index++) {
            Map<MachineColumn, SourcedValue> moved = new LinkedHashMap<>();
            for (Map.Entry<MachineColumn, SourcedValue> entry : values.entrySet()) {
                MachineField field = entry.getKey().field();
                moved.put(cable.test(field) ? new MachineColumn(field, index) : entry.getKey(), entry.getValue());
            }
            boolean fits = moved.keySet().stream().noneMatch(column -> cable.test(column.field()) && differs(column, moved, merged));
            MachineColumn address = new MachineColumn(MachineField.ADDRESS, index);
            if (fits || cable.test(MachineField.ADDRESS) && areNeighbours(moved, merged, address)) {
                return moved;
            }
        }
        return values;
    }

    /// Two addresses that differ only in their last part are not two links: one of them is outdated.
    private static boolean areNeighbours(Map<MachineColumn, SourcedValue> one, Map<MachineColumn, SourcedValue> other,
            MachineColumn column) {
        SourcedValue first = one.get(column);
        SourcedValue second = other.get(column);
        return first != null && second != null && IpAddress.parseV4(first.text()).isPresent()
                && second.text().startsWith(first.text().replaceFirst("\\d+$", ""));
    }

    private static Optional<MachineColumn> contradicted(Map<MachineColumn, SourcedValue> values, Map<MachineColumn, SourcedValue> merged) {
        return values.keySet().stream().filter(column -> differs(column, values, merged)).findFirst();
    }

    private static boolean differs(MachineColumn column, Map<MachineColumn, SourcedValue> one, Map<MachineColumn, SourcedValue> other) {
        SourcedValue first = one.get(column);
        SourcedValue second = other.get(column);
        return first != null && second != null && !CellValues.isSameName(first.text(), second.text());
    }

    private static void refuse(Map<MachineColumn, SourcedValue> values, MachineColumn column, Map<MachineColumn, SourcedValue> merged) {
        SourcedValue value = values.get(column);
        SourcedValue earlier = merged.get(column);
        if (value != null && earlier != null) {
            value.refuse(Severity.ERROR, "The same name has another value on line %d. Correct one of the rows, or delete it."
                    .formatted(earlier.line().number()));
        }
    }

    private static void add(MachineColumn column, SourcedValue value, Row row, Map<MachineColumn, SourcedValue> merged) {
        boolean isNew = merged.putIfAbsent(column, value) == null;
        if (isNew && !row.values().containsKey(column)) {
            value.problems().note(Severity.INFO, value.line(), value.at(), "is imported as \"%s\".".formatted(column.title()));
        }
    }
}
