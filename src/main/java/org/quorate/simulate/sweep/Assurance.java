package org.quorate.simulate.sweep;

import java.util.List;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.analysis.fencing.availability.Verdict.Cause;
import org.quorate.analysis.fencing.availability.Verdict.Kind;

/// What is known about the fencing of a node or about one level, from best to worst. It selects the mark in every picture and table.
/// Unlike [Kind], it tells missing hardware data from a missing device.
public enum Assurance {
    WORKS,
    /// A device fences the node, and nothing is known against it. The design does not specify its power source or network path.
    HAS_DEVICE,
    CONDITIONAL,
    /// It is unknown whether any device or watchdog fences the node.
    UNKNOWN,
    IMPOSSIBLE;

    private static final List<Cause> UNCONFIRMED = List.of(Cause.DEVICES_UNKNOWN, Cause.TARGETS_UNKNOWN, Cause.WATCHDOG_UNKNOWN);

    public static Assurance of(Verdict verdict) {
        if (!verdict.isPossible()) {
            return IMPOSSIBLE;
        }
        if (UNCONFIRMED.stream().anyMatch(verdict::has)) {
            return UNKNOWN;
        }
        if (verdict.reasons().stream().anyMatch(reason -> reason.cause().kind() == Kind.CONDITIONAL)) {
            return CONDITIONAL;
        }
        return verdict.kind() == Kind.WORKS ? WORKS : HAS_DEVICE;
    }

    /// Returns the words of a verdict without its missing hardware data, which a table states once.
    public static String limit(Verdict verdict) {
        return new Verdict(verdict.reasons().stream()
                .filter(reason -> reason.cause().kind() != Kind.UNKNOWN || UNCONFIRMED.contains(reason.cause())).toList()).text();
    }

    /// Whether a device or watchdog is known to be there.
    public boolean isConfirmed() {
        return compareTo(UNKNOWN) < 0;
    }
}
