package org.quorate.compose.hosts;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.quorate.compose.Verdict;
import org.quorate.compose.naming.Naming;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;

/// Renames the machines of existing rows, with their nodes and everything that is named after them.
final class RowNames {

    private final Map<Integer, String> refusals = new TreeMap<>();
    private Design design;

    /// The second pass runs backwards, for names that move up by a row.
    RowNames(Inventory inventory, Design before, MachineKind kind, List<MachineEdit.Row> rows) {
        design = before;
        MachineColumn column = MachineColumn.of(MachineField.NAME);
        List<Integer> renamed = IntStream.range(0, rows.size()).filter(index -> rows.get(index).values().containsKey(column)
                && rows.get(index).target()
                        .filter(id -> !new MachineRow(inventory, kind, id).name().equals(rows.get(index).text(MachineField.NAME)))
                        .isPresent())
                .boxed().toList();
        renamed.forEach(index -> rename(index, rows.get(index)));
        List.copyOf(refusals.keySet()).reversed().forEach(index -> rename(index, rows.get(index)));
    }

    private void rename(int index, MachineEdit.Row row) {
        ElementId id = row.target().orElseThrow();
        try {
            String name = CellValues.text(row.text(MachineField.NAME)).orElseThrow(() -> new IllegalArgumentException("Enter a name."));
            Optional<String> guest = design.topology().find(id, Primitive.class).flatMap(Primitive::guestNode);
            Verdict verdict = guest.isPresent() ? Naming.ofGuestNode(design, id, guest.get(), name) : Naming.of(design, id, name);
            CellValues.require(!verdict.choices().isEmpty(), verdict.sentence() + ".");
            design = verdict.choices().getFirst().edit().apply(design);
            refusals.remove(index);
        } catch (IllegalArgumentException invalid) {
            refusals.put(index, String.valueOf(invalid.getMessage()));
        }
    }

    Design design() {
        return design;
    }

    /// Why the row with an index keeps its name.
    Optional<String> refusal(int index) {
        return Optional.ofNullable(refusals.get(index));
    }
}
