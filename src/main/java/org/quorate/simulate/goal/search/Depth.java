package org.quorate.simulate.goal.search;

/// How much of a matrix its caller needs. Each depth includes the ones before it.
enum Depth {
    /// The trials and the misses.
    MISSES,
    /// Also the verdicts.
    OUTLINE,
    /// Also whether missing facts can change the results that no goal requires, and the quorum.
    VERDICTS,
    /// Also which facts those are.
    EXPLANATIONS
}
