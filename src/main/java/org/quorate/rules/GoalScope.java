package org.quorate.rules;

import org.quorate.simulate.goal.GoalMatrix;

/// Specifies how much of the goal matrix a [DesignCheck] computes.
public enum GoalScope {
    /// Nothing is simulated.
    NONE,
    /// The verdicts of [#REQUIRED], sooner. The matrix need not be [explained][GoalMatrix#isExplained].
    VERDICTS,
    /// The kinds of failure that the goals and intentions require, and the saved scenarios.
    REQUIRED,
    /// The verdicts and trials of [#ALL], sooner. Conditions are incomplete.
    OUTLINE,
    /// Every kind of single failure too.
    ALL
}
