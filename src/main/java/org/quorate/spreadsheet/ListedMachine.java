package org.quorate.spreadsheet;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.quorate.compose.hosts.CellValues;
import org.quorate.compose.hosts.MachineColumn;
import org.quorate.compose.hosts.MachineEdit;
import org.quorate.compose.hosts.MachineField;
import org.quorate.compose.hosts.MachineKind;
import org.quorate.compose.hosts.Role;
import org.quorate.finding.Severity;
import org.quorate.model.ElementId;

/// A host or VM of a file, with the values from all tables that list it.
final class ListedMachine {

    private static final MachineColumn NAME = MachineColumn.of(MachineField.NAME);

    private final SourcedValue name;
    private final Optional<ElementId> target;
    private final Map<MachineColumn, SourcedValue> values = new LinkedHashMap<>();
    private RowKinds.Decision decision;
    private boolean hasRoleText;

    /// @param target its object in the design; empty: the machine is new
    ListedMachine(SourcedValue name, Optional<ElementId> target, RowKinds.Decision decision) {
        this.name = name;
        this.target = target;
        this.decision = decision;
    }

    SourcedValue name() {
        return name;
    }

    MachineKind kind() {
        return decision.kind();
    }

    boolean contradicts(RowKinds.Decision other) {
        return other.kind() != kind() && other.evidence() == RowKinds.Evidence.STATED && decision.evidence() == RowKinds.Evidence.STATED;
    }

    void decide(RowKinds.Decision other) {
        if (other.evidence().compareTo(decision.evidence()) > 0) {
            decision = other;
        }
    }

    void put(MachineColumn column, SourcedValue value) {
        SourcedValue earlier = values.putIfAbsent(column, value);
        if (earlier != null && !CellValues.isSameName(earlier.text(), value.text())) {
            value.refuse(Severity.ERROR, "An earlier table has another value. Correct one of them, or ignore one column.");
        }
    }

    Optional<SourcedValue> remove(MachineColumn column) {
        return Optional.ofNullable(values.remove(column));
    }

    /// Removes the values of this VM that describe its host. A host without a row of its own takes them.
    void passHardware(ListedMachine host, boolean hostHasRow) {
        for (MachineColumn column : List.copyOf(values.keySet())) {
            SourcedValue value = Objects.requireNonNull(values.get(column));
            boolean isPlace = column.field() == MachineField.RACK || column.field() == MachineField.SITE;
            if (MachineKind.VM.accepts(column.field()) || !isPlace && value.at() > name.at()) {
                continue;
            }
            SourcedValue own = hostHasRow ? host.values.get(column) : host.values.computeIfAbsent(column, _ -> value);
            if (own != null && CellValues.isSameName(own.text(), value.text())) {
                values.remove(column);
            }
        }
    }

    Optional<Role> role() {
        return Optional.ofNullable(values.get(MachineColumn.of(MachineField.ROLE))).flatMap(value -> TableWords.BUNDLED.role(value.text()));
    }

    void markRoleText() {
        hasRoleText = true;
    }

    /// A text that is not mapped to a role states that the machine has none.
    Optional<Role> statedRole() {
        return role().or(() -> Optional.of(Role.NONE).filter(_ -> hasRoleText));
    }

    /// Reports the values that a machine of this kind cannot have.
    MachineEdit.Row row() {
        Map<MachineColumn, String> texts = new HashMap<>();
        values.forEach((column, value) -> {
            if (kind().accepts(column.field())) {
                texts.put(column, value.text());
            } else {
                value.refuse(Severity.WARNING, "This column does not apply to a %s.".formatted(kind().noun()));
            }
        });
        if (target.isEmpty()) {
            texts.put(NAME, name.text());
        }
        return new MachineEdit.Row(target, texts);
    }

    void report(MachineEdit.Refused refused) {
        values.getOrDefault(refused.column(), name).refuse(refused.invalid() ? Severity.ERROR : Severity.WARNING, refused.reason());
    }
}
