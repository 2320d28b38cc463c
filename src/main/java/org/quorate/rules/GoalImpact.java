package org.quorate.rules;

/// Specifies how a finding affects the verdicts of goals.
/// This concerns errors, and the warnings of rules that warn of a failed recovery.
public enum GoalImpact {
    /// Predictions show its impact. They count the votes, and know the options with which Corosync or Pacemaker refuses to start. They
    /// try the next fencing level after a failed attempt, and read constraints and options as Pacemaker does.
    SIMULATED,
    /// The same, through [org.quorate.analysis.faults.KnownFaults]. If the finding is accepted, so are the misses that it causes.
    KNOWN_FAULT,
    /// Its resources never work, and neither do their dependents. Without a resource, no service does.
    NEVER_WORKS,
    /// The recovery is the usual one. The report does not list such a warning among the worst risks, unless it endangers data.
    HARMLESS,
    /// The outcome is unknown if one of its devices or nodes takes part in fencing.
    FENCING,
    /// The same if fencing outlasts the `reconnect_interval` of one of its remote nodes.
    SLOW_FENCING,
    /// The outcome of losing any node is unknown.
    NODE_LOSS,
    /// It is unknown whether its resources and their dependents work after an interruption.
    RESTART,
    /// It is unknown whether they work at all. Pacemaker or its tools reject or misread the configuration, or the design does not show
    /// which resource needs which.
    ANY;

    /// Whether the finding is the cause of a service that does not work.
    public boolean decides() {
        return this == KNOWN_FAULT || this == NEVER_WORKS;
    }

    /// Whether a prediction can be wrong because of the finding.
    boolean isDoubt() {
        return this != SIMULATED && this != KNOWN_FAULT && this != HARMLESS;
    }
}
