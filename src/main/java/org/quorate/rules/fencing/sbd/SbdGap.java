package org.quorate.rules.fencing.sbd;

import java.util.Optional;
import org.quorate.analysis.Facts;

/// What a rule on SBD cannot judge without. Neither a CIB nor a corosync.conf says it.
final class SbdGap {

    private SbdGap() {
    }

    /// Empty where the disks are known, or it is known that there are none.
    static Optional<String> disks(Facts facts) {
        return facts.sbd().disks().isUnknown() ? Optional.of("Which disks sbd has is not known (SBD_DEVICE).") : Optional.empty();
    }

    static Optional<String> messageWait(Facts facts) {
        return facts.sbd().hasDisks() && facts.sbd().messageWait().isEmpty()
                ? Optional.of("What stands in the header of the SBD disks is not known (msgwait).") : Optional.empty();
    }

    /// With disks, sbd takes the timeout from their header, whatever its settings say.
    static Optional<String> watchdogTimeout(Facts facts) {
        if (lacksHeader(facts)) {
            return Optional.of("How long sbd's watchdog waits is not known: it stands in the header of the disks (sbd -d DISK dump).");
        }
        return facts.sbd().isTimeoutUnknown()
                ? Optional.of("How long sbd's watchdog waits is not known (SBD_WATCHDOG_TIMEOUT).") : Optional.empty();
    }

    static boolean lacksHeader(Facts facts) {
        return facts.sbd().hasDisks() && facts.topology().cluster().sbd().filter(sbd -> !sbd.header().containsKey("watchdog")).isPresent();
    }
}
