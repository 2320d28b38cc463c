package org.quorate.simulate.schedule;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An immutable list of the terms in a [Table]. When the scheduler discards a copy of the table, it also discards the copy's terms.
final class Ledger {

    static final Ledger EMPTY = new Ledger(null, -1, null);

    private final @Nullable Ledger earlier;
    private final int node;
    private final @Nullable ScoreTerm term;

    private Ledger(@Nullable Ledger earlier, int node, @Nullable ScoreTerm term) {
        this.earlier = earlier;
        this.node = node;
        this.term = term;
    }

    Ledger with(int node, ScoreTerm term) {
        return new Ledger(this, node, term);
    }

    /// Discards the earlier terms of a node.
    Ledger without(int node) {
        return new Ledger(this, node, null);
    }

    /// Returns the terms of each node, the earliest first.
    List<List<ScoreTerm>> byNode(int nodes) {
        List<Deque<ScoreTerm>> terms = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            terms.add(new ArrayDeque<>());
        }
        boolean[] discarded = new boolean[nodes];
        for (Ledger entry = this; entry.earlier != null; entry = entry.earlier) {
            if (entry.term == null) {
                discarded[entry.node] = true;
            } else if (!discarded[entry.node]) {
                terms.get(entry.node).addFirst(entry.term);
            }
        }
        return terms.stream().map(List::copyOf).toList();
    }
}
