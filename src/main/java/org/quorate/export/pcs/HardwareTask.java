package org.quorate.export.pcs;

import org.quorate.export.pcs.ManualStep.Moment;

/// The words for one hardware change. Tasks that differ only in their objects become one step.
///
/// @param start  the words before the objects
/// @param end    the words after them
/// @param detail further sentences, each with a leading space
record HardwareTask(Stage stage, String start, String end, Outage outage, String detail) {

    /// The order of the work. An object is set up before anything is placed in it or connected to it.
    enum Stage {
        PLACES, POWER_SOURCES, NETWORKS, EQUIPMENT, SWITCH_SETTINGS, MOVES, POWER, CABLES, BONDS, SIZES, VOLUMES, SETTINGS,
        DISCONNECTIONS, REMOVALS;

        Moment moment() {
            return compareTo(DISCONNECTIONS) < 0 ? Moment.BEFORE : Moment.AFTER;
        }
    }

    /// What the work does to its object meanwhile.
    enum Outage {
        NONE, DISCONNECTED, POWERED_OFF
    }

    HardwareTask(Stage stage, String start, String end) {
        this(stage, start, end, Outage.NONE, "");
    }

    HardwareTask causing(Outage caused) {
        return new HardwareTask(stage, start, end, caused, detail);
    }

    HardwareTask explained(String sentences) {
        return new HardwareTask(stage, start, end, outage, detail + sentences);
    }
}
