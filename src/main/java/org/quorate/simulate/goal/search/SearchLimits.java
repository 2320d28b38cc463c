package org.quorate.simulate.goal.search;

/// Limits the search for one kind of failure. Work is counted, so that a verdict never depends on the speed of a computer: each
/// simulation costs a fixed amount, and one more for each node and resource instance.
///
/// @param withoutShortcuts a search of a small cluster that needs no more work than this shows every failure at every place
/// @param most             a search ends when it has used this much work on states other than the start state
public record SearchLimits(long withoutShortcuts, long most) {

    public static final SearchLimits DEFAULT = new SearchLimits(300_000, 1_000_000);
    public static final SearchLimits EXHAUSTIVE = new SearchLimits(DEFAULT.withoutShortcuts, Long.MAX_VALUE);
}
