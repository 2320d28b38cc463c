package org.quorate.drawing.services;

import java.util.List;
import java.util.Set;

/// The state of a box in normal operation, or at a what-if step.
///
/// @param outage  the downtime of a recovered resource; empty text: none
/// @param stopped the names of the primitives in the box that do not run
/// @param disabled those of them that are disabled
public record BoxState(Condition condition, List<Chip> chips, String outage, Set<String> stopped, Set<String> disabled) {

    /// Selects the frame of a box.
    public enum Condition {
        RUNNING, ROOT_CAUSE,
        /// stopped because of another resource
        DIMMED,
        /// disabled, and no other resource waits for it
        DISABLED
    }

    public BoxState {
        chips = List.copyOf(chips);
        stopped = Set.copyOf(stopped);
        disabled = Set.copyOf(disabled);
    }
}
