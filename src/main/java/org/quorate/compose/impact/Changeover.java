package org.quorate.compose.impact;

import java.util.Map;
import org.quorate.analysis.Facts;

/// Predicts what the change script does to a running cluster. `diff` has the implementation, in a higher layer.
@FunctionalInterface
public interface Changeover {

    /// For an edit that changes no role, and so is judged by a fresh start alone.
    Changeover NONE = (_, _) -> Map.of();

    /// Returns the last node of each primitive that moves.
    Map<String, String> destinations(Facts before, Facts after);
}
