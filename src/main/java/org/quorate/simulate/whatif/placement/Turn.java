package org.quorate.simulate.whatif.placement;

/// The ways in which it can go for a resource.
public enum Turn {
    /// it runs where it ran, unharmed
    KEPT,
    /// it runs where it ran, and is promoted now
    PROMOTED,
    /// it runs where it ran, and is promoted no more
    DEMOTED,
    /// it runs elsewhere
    MOVED,
    /// it runs elsewhere, and was not stopped for that
    MIGRATED,
    /// it runs where it ran, or in the same guest, after a restart
    RESTARTED,
    /// it did not run before
    STARTED,
    /// it may still run on a node that cannot be fenced, and so runs nowhere else
    BLOCKED,
    /// an instance of a clone went with its node, and others of the clone run on
    ENDED,
    /// it runs nowhere
    LOST,
    /// it did not run before either
    IDLE
}
