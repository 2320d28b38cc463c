package org.quorate.simulate.goal;

/// The reason why a result is unknown.
///
/// @param label      a few words for a cell: `no racks`
/// @param text       sentences that name the missing data
/// @param isCutShort whether a search with `SearchLimits.EXHAUSTIVE` would close the gap
public record GoalGap(String label, String text, boolean isCutShort) {

    public GoalGap(String label, String text) {
        this(label, text, false);
    }
}
