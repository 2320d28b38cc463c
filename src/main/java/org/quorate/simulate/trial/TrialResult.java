package org.quorate.simulate.trial;

/// The answer of a simulation to a statement about a resource.
public enum TrialResult {

    CONFIRMED, REFUTED,
    /// The cluster does not place the resource at present, or the trials are used up.
    UNKNOWN;

    static TrialResult of(boolean holds) {
        return holds ? CONFIRMED : REFUTED;
    }

    /// Whether the statement holds. The rule's estimate from the scores decides only if the simulation has no answer.
    public boolean orElse(boolean estimate) {
        return this == UNKNOWN ? estimate : this == CONFIRMED;
    }
}
