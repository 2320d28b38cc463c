package org.quorate.simulate.explain;

/// The main reason for a decision of the scheduler. JSON output uses these names.
public enum Ground {
    /// a mandatory colocation or a group leaves one node
    COLOCATION,
    ONLY_NODE,
    /// location constraints give the node the highest score
    LOCATION,
    STICKINESS,
    /// other terms give the node the highest score
    HIGHEST_SCORE,
    TIE,
    UNMANAGED,
    /// a clone or bundle runs on every eligible node
    ALL_NODES,
    /// a clone or bundle has fewer instances than eligible nodes
    INSTANCE_LIMIT,
    NOT_PROMOTED,
    STOPPED
}
