package org.quorate.compose.hosts;

import java.util.List;
import java.util.stream.Stream;

/// Selects the table of hosts or the table of VMs.
public enum MachineKind {
    HOST("host"), VM("VM");

    private final String noun;

    MachineKind(String noun) {
        this.noun = noun;
    }

    public String noun() {
        return noun;
    }

    /// The fields in the order of the columns.
    public List<MachineField> fields() {
        return this == HOST
                ? Stream.of(MachineField.values()).filter(field -> field != MachineField.RUNS_ON && field != MachineField.ZONE
                        && field != MachineField.BOND_SWITCH).toList()
                : List.of(MachineField.NAME, MachineField.ROLE, MachineField.RUNS_ON, MachineField.CPUS,
                        MachineField.MEMORY, MachineField.ADDRESS, MachineField.SWITCH, MachineField.ZONE, MachineField.FENCING);
    }

    /// Whether a file can give a machine of this kind a value of the field.
    public boolean accepts(MachineField field) {
        return field == MachineField.BOND_SWITCH || fields().contains(field);
    }

    List<Role> roles() {
        return Stream.of(Role.values()).filter(role -> this == VM || !role.isManaged()).toList();
    }
}
