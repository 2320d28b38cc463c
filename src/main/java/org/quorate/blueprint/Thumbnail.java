package org.quorate.blueprint;

import java.util.List;

/// The picture on a workload's card.
///
/// @param nodes   the symbols on each cluster node
/// @param remotes the symbols on each remote node
public record Thumbnail(List<List<Symbol>> nodes, List<List<Symbol>> remotes, Link link) {

    static final Thumbnail PLAIN = new Thumbnail(List.of(List.of(Symbol.SERVICE), List.of()), List.of(), Link.NETWORK);

    public enum Symbol {
        PRIMARY, REPLICA, WITNESS, ADDRESS, FILES, SERVICE, GUEST
    }

    public enum Link {
        NETWORK, REPLICATION, APART, STORAGE
    }
}
