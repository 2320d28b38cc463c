package org.quorate.compose.hosts;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.analysis.work.Lazy;
import org.quorate.compose.Verdict;
import org.quorate.compose.drop.RoleChange;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;

/// Converts the nodes and managed VMs of existing rows to another role, as the inspector does. [RoleWriter] gives a first role.
final class RowRoles {

    private static final MachineColumn ROLE = MachineColumn.of(MachineField.ROLE);

    private final MachineKind kind;
    private final Map<Integer, String> refusals = new HashMap<>();
    /// By row. A row that had no machine is known by its new one afterwards.
    private final Map<Integer, ElementId> machines = new HashMap<>();
    private final List<Assumed> assumed = new ArrayList<>();
    private Design design;
    private Facts facts;

    private record Conversion(int row, ElementId target, MachineRole wanted) {}

    RowRoles(Design design, Facts facts, MachineKind kind, List<MachineEdit.Row> rows) {
        this.design = design;
        this.facts = facts;
        this.kind = kind;
        List<Conversion> conversions = conversions(rows);
        // The last cluster node can leave only after another one has joined.
        conversions.sort(Comparator.comparing(conversion -> conversion.wanted() != MachineRole.MEMBER));
        conversions.forEach(this::convert);
    }

    private List<Conversion> conversions(List<MachineEdit.Row> rows) {
        Lazy<Inventory> inventory = new Lazy<>(() -> new Inventory(design, facts));
        List<Conversion> conversions = new ArrayList<>();
        for (int index = 0; index < rows.size(); index++) {
            MachineEdit.Row row = rows.get(index);
            if (row.target().isEmpty() || !row.values().containsKey(ROLE)) {
                continue;
            }
            Role present = new MachineRow(inventory.get(), kind, row.target().get()).role();
            Optional<MachineRole> wanted = Role.find(row.text(MachineField.ROLE), kind).filter(role -> role != present)
                    .flatMap(Role::ofMachine);
            if (wanted.isPresent() && (present.isFenced() || present.isManaged())) {
                conversions.add(new Conversion(index, row.target().get(), wanted.get()));
            }
        }
        return conversions;
    }

    private void convert(Conversion conversion) {
        Inventory inventory = new Inventory(design, facts);
        Machine machine = new MachineRow(inventory, kind, conversion.target()).provideMachine();
        Design withMachine = inventory.design();
        Verdict verdict = RoleChange.of(withMachine, factsOf(withMachine), List.of(machine), conversion.wanted());
        if (verdict.choices().isEmpty()) {
            refusals.put(conversion.row(), verdict.sentence() + ".");
            return;
        }
        Edit edit = verdict.choices().getFirst().edit();
        assumed.addAll(edit.assumed());
        Design converted = edit.apply(withMachine);
        facts = factsOf(converted);
        design = converted;
        machines.put(conversion.row(), machine.id());
    }

    private Facts factsOf(Design other) {
        return other.equals(design) ? facts : Facts.of(other.topology());
    }

    Design design() {
        return design;
    }

    Facts facts() {
        return facts;
    }

    List<Assumed> assumed() {
        return assumed;
    }

    /// The machine of a converted row.
    Optional<ElementId> machine(int row) {
        return Optional.ofNullable(machines.get(row));
    }

    /// Why a row keeps its role.
    Optional<String> refusal(int row) {
        return Optional.ofNullable(refusals.get(row));
    }
}
