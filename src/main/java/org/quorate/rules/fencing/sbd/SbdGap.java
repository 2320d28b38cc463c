package org.quorate.rules.fencing.sbd;

import java.util.Optional;
import org.quorate.analysis.Facts;

/// What a rule on SBD cannot judge without. Neither a CIB nor a corosync.conf says it.
final class SbdGap {

    private SbdGap() {
    }

    /// Empty where the disks are known, or it is known that there are none.
    static Optional<String> disks(Facts facts) {
        return facts.sbd().disks().isUnknown() ? Optional.of("The SBD disks are unknown (SBD_DEVICE).") : Optional.empty();
    }

    static Optional<String> messageWait(Facts facts) {
        return facts.sbd().hasDisks() && facts.sbd().messageWait().isEmpty()
                ? Optional.of("The message timeout in the header of the SBD disks is unknown (msgwait).") : Optional.empty();
    }

    /// With disks, sbd takes the timeout from their header, whatever its settings say.
    static Optional<String> watchdogTimeout(Facts facts) {
        if (lacksHeader(facts)) {
            return Optional.of("The watchdog timeout in the header of the SBD disks is unknown (sbd -d DISK dump).");
        }
        return facts.sbd().isTimeoutUnknown()
                ? Optional.of("The SBD watchdog timeout is unknown (SBD_WATCHDOG_TIMEOUT).") : Optional.empty();
    }

    static boolean lacksHeader(Facts facts) {
        return facts.sbd().hasDisks() && facts.topology().cluster().sbd().filter(sbd -> !sbd.header().containsKey("watchdog")).isPresent();
    }
}
