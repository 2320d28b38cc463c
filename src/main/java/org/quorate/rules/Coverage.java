package org.quorate.rules;

import org.quorate.finding.Severity;

/// Specifies whether predictions show the impact of a rule's findings. A prediction lists the findings that it does not cover as doubts.
public enum Coverage {
    /// Errors and warnings are doubts.
    NONE,
    /// Errors are doubts. Predictions show the impact of warnings, or the warnings affect no failure. Showing a resource as
    /// running on a node where it may not work does not show the impact.
    WARNINGS,
    /// Predictions show that a node cannot be fenced.
    FENCING,
    /// Predictions show that nodes lose quorum.
    QUORUM,
    /// Predictions end the loss of a node with a warning.
    DANGER,
    /// Predictions show that a resource does not run.
    PLACEMENT,
    /// Predictions show the failure in each recovery that performs the operation.
    OPERATION,
    /// The finding is that a prediction misses a goal of the design, or that there is nothing to predict.
    NOT_NEEDED,
    /// Findings of every severity are doubts.
    NOT_EVEN_INFO;

    /// Returns the default for a rule. Predictions count votes, capacity and failure domains, so they cover warnings about these.
    static Coverage ofConcern(String concern) {
        return switch (concern) {
            case "QUO", "DOM", "CAP" -> WARNINGS;
            default -> NONE;
        };
    }

    boolean isDoubt(Severity severity) {
        return switch (this) {
            case NOT_EVEN_INFO -> true;
            case NONE -> severity != Severity.INFO;
            case WARNINGS -> severity == Severity.ERROR;
            case FENCING, QUORUM, DANGER, PLACEMENT, OPERATION, NOT_NEEDED -> false;
        };
    }
}
