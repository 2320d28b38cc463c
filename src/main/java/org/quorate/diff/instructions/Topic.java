package org.quorate.diff.instructions;

/// The groups of instructions, in the order of the work. An object is added before those that are placed in it or powered by it.
enum Topic {
    PLACES, POWER, EQUIPMENT, CABLES, STORAGE, QUORUM_DEVICE, OTHER_HARDWARE, COROSYNC_LINKS, FENCING, OTHER_CONFIGURATION, DOWNTIME, SBD;

    boolean isHardware() {
        return compareTo(OTHER_HARDWARE) <= 0;
    }

    boolean isConfiguration() {
        return !isHardware() && !isManualWork();
    }

    boolean isManualWork() {
        return compareTo(DOWNTIME) >= 0;
    }
}
