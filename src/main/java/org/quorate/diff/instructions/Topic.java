package org.quorate.diff.instructions;

import org.quorate.export.change.HardwareChange.Added;
import org.quorate.export.change.HardwareChange.Moved;
import org.quorate.export.change.HardwareChange.Recabled;
import org.quorate.export.change.HardwareChange.Repowered;
import org.quorate.export.pcs.ManualStep;
import org.quorate.export.pcs.ManualStep.Moment;

/// The kinds of instructions. Those of one kind about the same object supersede each other.
enum Topic {

    EQUIPMENT, POWER, CABLES, OTHER_HARDWARE, NODES, FENCING, OTHER_CONFIGURATION,

    /// the manual steps that are not shown as changes
    MANUAL_WORK;

    static Topic of(ManualStep step) {
        if (step.hardware().isEmpty() || step.moment() != Moment.BEFORE) {
            return MANUAL_WORK;
        }
        return switch (step.hardware().get().changes().getFirst().work()) {
            case Added _, Moved _ -> EQUIPMENT;
            case Repowered _ -> POWER;
            case Recabled _ -> CABLES;
            default -> OTHER_HARDWARE;
        };
    }

    boolean isChange() {
        return this != MANUAL_WORK;
    }

    boolean isConfiguration() {
        return this == NODES || this == FENCING || this == OTHER_CONFIGURATION;
    }
}
