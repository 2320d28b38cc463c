package org.quorate.drawing;

/// Where links end at a machine.
final class Ports {

    private Ports() {
    }

    /// The middle of a power supply on the lower edge.
    static double supplyX(int supply) {
        return 22 + 24 * supply;
    }
}
