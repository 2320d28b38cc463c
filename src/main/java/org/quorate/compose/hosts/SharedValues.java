package org.quorate.compose.hosts;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Rack;

/// Rejects contradictions in values that several rows share: a rack's site, and a PDU's feed and address.
final class SharedValues {

    private final Map<List<Object>, String> given = new HashMap<>();

    /// @param before the row before the edit; empty for a new row
    /// @throws IllegalArgumentException if another row, or the rack or PDU that the row has just joined, has another value
    void claim(MachineRow row, Optional<MachineRow> before, MachineColumn column, String text) {
        Optional<Element> owner = owner(row, column);
        if (owner.isEmpty()) {
            return;
        }
        ElementId id = owner.get().id();
        String noun = column.field() == MachineField.PDU_ADDRESS ? "address" : column.field().name().toLowerCase(Locale.ROOT);
        boolean joined = before.flatMap(each -> owner(each, column)).filter(each -> each.id().equals(id)).isEmpty()
                && row.inventory().original().elements().contains(id);
        String present = row.text(column);
        CellValues.require(!joined || present.isEmpty() || CellValues.isSameName(present, text),
                "%s already has the %s %s.".formatted(owner.get().name(), noun, present));
        String earlier = given.computeIfAbsent(List.of(id, column.field()), _ -> text);
        CellValues.require(CellValues.isSameName(earlier, text),
                "An earlier row gives %s %s. Use the same value, or another %s name.".formatted(
                        owner.get().name(), earlier.isEmpty() ? "no " + noun : "the " + noun + " " + earlier,
                        owner.get() instanceof Rack ? "rack" : "PDU"));
    }

    private static Optional<Element> owner(MachineRow row, MachineColumn column) {
        return switch (column.field()) {
            case SITE -> row.rack().map(Element.class::cast);
            case FEED, PDU_ADDRESS -> row.pdu(column.index()).map(Element.class::cast);
            default -> Optional.empty();
        };
    }
}
