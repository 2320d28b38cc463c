package org.quorate.simulate.goal;

import java.util.Optional;
import org.quorate.finding.FindingId;

/// A finding whose impact the simulation does not show, and that keeps a verdict from being met.
///
/// @param acceptance the reason why it is accepted, or a sentence on how its rule is downgraded or disabled; empty: it is open
public record GoalFinding(FindingId id, String message, Optional<String> acceptance) {

    public boolean isOpen() {
        return acceptance.isEmpty();
    }

    /// Returns a few words for a cell: `see CAP-01`, `CAP-01 accepted`.
    public String label() {
        return isOpen() ? "see " + id.rule() : id.rule() + " accepted";
    }

    public String text() {
        return acceptance.map(reason -> "%s is accepted, but can still make the service miss its goal: %s (%s)"
                .formatted(id.rule(), message, reason))
                .orElseGet(() -> "The simulation does not account for %s: %s Fix or accept that finding.".formatted(id.rule(), message));
    }
}
