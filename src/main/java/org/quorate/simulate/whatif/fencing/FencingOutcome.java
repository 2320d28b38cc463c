package org.quorate.simulate.whatif.fencing;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.fencing.availability.FenceAvailability.Attempt;
import org.quorate.model.ElementId;

/// A node that has to be fenced.
///
/// @param by       the cluster node that does it; empty: its own watchdog, or nobody
/// @param level    the fencing level that works; empty: without levels, or none works
/// @param devices  what does it
/// @param possible whether it can be fenced at all
public record FencingOutcome(String node, ElementId element, Optional<String> by, Optional<Integer> level, List<String> devices,
        boolean possible, FencingReason reason) {

    public FencingOutcome {
        devices = List.copyOf(devices);
    }

    /// Who or what does it, in words. Nobody sees a lost node's watchdog work, and without power it does not: the others wait.
    public String doer() {
        return by.orElse(isReset() ? "its own watchdog" : "the watchdog timeout");
    }

    /// Whether it lives, and resets itself.
    public boolean isReset() {
        return reason instanceof FencingReason.Due(FencingPlan.Cause cause) && cause.isReset();
    }

    /// What is tried in vain before, each with its reason.
    public List<String> tried() {
        return attempts().stream().map(Attempt::text).toList();
    }

    /// The same as data.
    public List<Attempt> attempts() {
        return reason instanceof FencingReason.Tried(List<Attempt> attempts) ? attempts : List.of();
    }

    /// The reason in words.
    public String why() {
        return reason.text();
    }
}
