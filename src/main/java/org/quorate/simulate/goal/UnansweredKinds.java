package org.quorate.simulate.goal;

import java.util.List;
import org.quorate.text.Names;

/// The words that replace the columns of a goal matrix for which the design has no data.
public final class UnansweredKinds {

    private UnansweredKinds() {
    }

    /// Returns `rack failures (no racks)` for a cell that is [unanswered][GoalCell#isUnanswered].
    public static String missing(GoalCell cell) {
        return "%s failures (%s)".formatted(cell.kind().word(), cell.gap().orElseThrow().label());
    }

    /// Returns a sentence with the results of [#missing]; empty without any.
    public static String sentence(List<String> missing) {
        return missing.isEmpty() ? "" : "Unknown, because the design lacks the data: %s.".formatted(Names.listed(missing));
    }
}
