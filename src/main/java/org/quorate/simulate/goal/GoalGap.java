package org.quorate.simulate.goal;

/// The reason why a result is unknown.
///
/// @param label a few words for a cell: `no racks`
/// @param text  sentences that name the missing data
public record GoalGap(String label, String text) {
}
