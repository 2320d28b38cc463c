package org.quorate.spreadsheet;

import static org.quorate.spreadsheet.TableWords.key;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.compose.hosts.MachineField;
import org.quorate.compose.hosts.MachineKind;
import org.quorate.spreadsheet.Sheet.Line;

/// The user's decisions on how to import one table.
///
/// @param kind  of the rows whose cells do not show it; empty: the titles and headers decide
/// @param roles by the letters and digits of the value
/// @param lines whether a row is imported, by its line; other rows are imported if they describe a machine
public record TableChoices(ColumnMapping mapping, boolean included, Optional<MachineKind> kind, Map<String, RoleChoice> roles,
        Map<Integer, Boolean> lines) {

    public TableChoices {
        roles = Map.copyOf(roles);
        lines = Map.copyOf(lines);
    }

    public Sheet sheet() {
        return mapping.sheet();
    }

    public TableChoices withMapping(ColumnMapping changed) {
        return new TableChoices(changed, included, kind, roles, lines);
    }

    public TableChoices withIncluded(boolean changed) {
        return new TableChoices(mapping, changed, kind, roles, lines);
    }

    public TableChoices withKind(Optional<MachineKind> changed) {
        return new TableChoices(mapping, included, changed, roles, lines);
    }

    public TableChoices withRole(String value, RoleChoice choice) {
        Map<String, RoleChoice> changed = new HashMap<>(roles);
        changed.put(key(value), choice);
        return new TableChoices(mapping, included, kind, changed, lines);
    }

    public TableChoices withoutRole(String value) {
        Map<String, RoleChoice> changed = new HashMap<>(roles);
        changed.remove(key(value));
        return new TableChoices(mapping, included, kind, changed, lines);
    }

    public boolean isRoleChosen(String value) {
        return roles.containsKey(key(value));
    }

    /// Whether a value of the Role column states nothing, so that a failover pair makes its members nodes.
    public static boolean leavesRoleOpen(String value) {
        return TableWords.BUNDLED.isUnknown(value) && TableWords.BUNDLED.role(value).isEmpty();
    }

    public boolean importsPairs() {
        return included && mapping.hasPairs();
    }

    public TableChoices withLines(List<Integer> numbers, boolean imported) {
        Map<Integer, Boolean> changed = new HashMap<>(lines);
        numbers.forEach(number -> changed.put(number, imported));
        return new TableChoices(mapping, included, kind, roles, changed);
    }

    public List<Integer> linesNamed(String name) {
        int at = mapping.namePosition();
        return sheet().rows().stream().filter(row -> row.cell(at).equalsIgnoreCase(name)).map(Line::number).toList();
    }

    /// The distinct values of the Role column with their meanings. The empty text is for the rows without a value.
    public Map<String, RoleChoice> roleValues() {
        int at = mapping.position(MachineField.ROLE);
        List<Line> rows = mapping.listsSwitches() ? List.of() : mapping.machineRows();
        RowKinds kinds = new RowKinds(this, rows);
        Set<String> seen = new HashSet<>();
        Map<String, RoleChoice> values = new LinkedHashMap<>();
        for (Line row : rows) {
            String value = row.cell(at);
            if (seen.add(key(value))) {
                values.put(key(value).isEmpty() ? "" : value, role(value, kinds.of(row).kind()).orElse(RoleChoice.NONE));
            }
        }
        return values;
    }

    public boolean hasRoleValue(String value) {
        return roleValues().keySet().stream().map(TableWords::key).anyMatch(key(value)::equals);
    }

    /// Empty if the value is neither mapped nor known.
    Optional<RoleChoice> role(String value) {
        return Optional.ofNullable(roles.get(key(value))).or(() -> TableWords.BUNDLED.role(value).map(RoleChoice::of));
    }

    /// Switches and similar equipment are skipped, but a VM can be a router.
    Optional<RoleChoice> role(String value, MachineKind rowKind) {
        return role(value).or(() -> Optional.of(RoleChoice.SKIP).filter(_ -> rowKind == MachineKind.HOST && TableWords.isEquipment(value)));
    }
}
