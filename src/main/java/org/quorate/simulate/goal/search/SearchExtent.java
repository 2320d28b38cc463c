package org.quorate.simulate.goal.search;

import java.util.Optional;
import org.quorate.simulate.goal.GoalGap;

/// Tells how far a search has come. Each value includes the ones before it.
enum SearchExtent {

    SOME_FAILURES("some hosts only", "for some hosts in the start state", "host"),
    SINGLE_FAILURES("single failures only", "for each single failure in the start state", "combination of nodes"),
    START_STATE("start state only", "in the start state", "other node on which a service can run"),
    FAILOVER_PLACES("failovers only", "in the start state, and on the nodes to which a failure takes a service",
            "other node on which a service can run"),
    COMPLETE("", "", "");

    private final String label;
    private final String simulated;
    private final String omitted;

    SearchExtent(String label, String simulated, String omitted) {
        this.label = label;
        this.simulated = simulated;
        this.omitted = omitted;
    }

    SearchExtent min(SearchExtent other) {
        return compareTo(other) <= 0 ? this : other;
    }

    /// @param holds whether there is a goal, and no simulated failure misses it
    Optional<GoalGap> gap(boolean holds) {
        if (this == COMPLETE) {
            return Optional.empty();
        }
        String text = ("%s %s. The search reached its limit before it tried every %s. "
                + "Use --exhaustive, or Finish the search in the Goals view.")
                .formatted(holds ? "The goal holds" : "This is the result", simulated, omitted);
        return Optional.of(new GoalGap(label, text, true));
    }
}
