package org.quorate.compose.hosts;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.fencing.FenceEndpoint;
import org.quorate.model.PowerSupply;

/// Finds BMC addresses, link addresses and outlets that an earlier row already has.
final class Conflicts {

    private final Map<List<Object>, MachineRow> firstHolders = new HashMap<>();

    Conflicts(List<MachineRow> rows, List<MachineColumn> columns) {
        rows.forEach(row -> columns.forEach(column -> key(row, column).ifPresent(key -> firstHolders.putIfAbsent(key, row))));
    }

    Optional<String> of(MachineRow row, MachineColumn column) {
        return key(row, column).map(firstHolders::get).filter(first -> !first.id().equals(row.id())).map(first -> switch (column.field()) {
            case BMC_ADDRESS ->
                    "%1$s has the same BMC address as %2$s. Fencing %1$s could reboot %2$s.".formatted(row.name(), first.name());
            case OUTLET -> "%1$s has the same outlet as %2$s. Fencing %1$s could power off %2$s.".formatted(row.name(), first.name());
            default -> "%s has the same address as %s.".formatted(row.name(), first.name());
        });
    }

    private static Optional<List<Object>> key(MachineRow row, MachineColumn column) {
        return switch (column.field()) {
            case ADDRESS, BMC_ADDRESS -> Optional.of(row.text(column)).filter(text -> !text.isEmpty() && !text.equalsIgnoreCase("dhcp"))
                    .map(text -> List.of(column.field(), text, column.field() == MachineField.BMC_ADDRESS ? bmcSelector(row) : List.of()));
            case OUTLET -> row.pdu(column.index())
                    .flatMap(pdu -> row.supply(column.index()).flatMap(PowerSupply::outlet).map(outlet -> List.of(pdu.id(), outlet)));
            default -> Optional.empty();
        };
    }

    private static List<String> bmcSelector(MachineRow row) {
        return row.bmcDevice().map(FenceEndpoint::bmcSelector).orElse(List.of());
    }
}
