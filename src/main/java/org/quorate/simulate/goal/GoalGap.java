package org.quorate.simulate.goal;

/// The reason why a result is unknown.
///
/// @param label      a few words for a cell: `no racks`
/// @param text       sentences that name the missing data
/// @param isCutShort whether a search with `SearchLimits.EXHAUSTIVE` would close the gap
public record GoalGap(String label, String text, boolean isCutShort) {

    /// The gap of a cell with an [unexplained][Assumption#unexplained] condition.
    public static final GoalGap UNEXPLAINED = new GoalGap("conditional", "The result depends on missing data.");

    public GoalGap(String label, String text) {
        this(label, text, false);
    }
}
