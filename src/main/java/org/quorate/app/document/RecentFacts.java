package org.quorate.app.document;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Observed;
import org.quorate.model.Topology;
import org.quorate.simulate.whatif.Predictions;

/// The facts of a window's last topologies, with all that was computed from them. Undo and redo find them again, and new facts share
/// their [Predictions]. A large design keeps fewer. Belongs to the JavaFX thread.
final class RecentFacts {

    static final int MOST = 10;
    /// The room for all but the present and the previous facts, in the unit of [Predictions#keptSize].
    private static final long ROOM = 400_000;
    private static final int SIZE_OF_ELEMENT = 100;

    /// @param topology as the design has it, without the user's agents
    private record Entry(Topology topology, Facts facts) {
    }

    /// The latest first.
    private final List<Entry> entries = new ArrayList<>();

    Facts of(Topology topology, Map<String, String> ownAgents, Optional<Observed> status) {
        Entry entry = take(topology, ownAgents, status).orElseGet(() -> create(topology, ownAgents, status));
        entries.addFirst(entry);
        forgetOldest();
        return entry.facts();
    }

    void clear() {
        entries.clear();
    }

    private Optional<Entry> take(Topology topology, Map<String, String> ownAgents, Optional<Observed> status) {
        for (int i = 0; i < entries.size(); i++) {
            Facts facts = entries.get(i).facts();
            if (entries.get(i).topology() == topology && facts.topology().ownAgents().equals(ownAgents)
                    && facts.observed().equals(status)) {
                return Optional.of(entries.remove(i));
            }
        }
        return Optional.empty();
    }

    private Entry create(Topology topology, Map<String, String> ownAgents, Optional<Observed> status) {
        Facts facts = Facts.of(topology.withOwnAgents(ownAgents), status);
        Predictions.keepFor(facts, entries.stream().map(Entry::facts).toList());
        return new Entry(topology, facts);
    }

    private void forgetOldest() {
        long used = 0;
        for (int i = 2; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            used += (long) SIZE_OF_ELEMENT * entry.topology().elements().size() + Predictions.keptSize(entry.facts());
            if (i == MOST || used > ROOM) {
                entries.subList(i, entries.size()).clear();
            }
        }
    }
}
