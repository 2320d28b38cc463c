package org.quorate.model;

import java.util.Optional;

/// The copy of a promotable clone's data on one node. The database keeps these settings, so they are not exported.
///
/// @param primary whether it is promoted before any failure
/// @param mode    empty: not specified
/// @param site    nodes with the same site run one database together; only the first of them can be promoted
public record Replica(String node, boolean primary, Optional<Mode> mode, Optional<String> site) {

    /// The way in which a replica receives commits.
    public enum Mode {
        SYNCHRONOUS, ASYNCHRONOUS,
        /// holds no data, and only counts towards a majority
        WITNESS
    }

    /// A replica of which only the node is known.
    public static Replica on(String node) {
        return new Replica(node, false, Optional.empty(), Optional.empty());
    }

    public Replica withNode(String newNode) {
        return new Replica(newNode, primary, mode, site);
    }
}
