package org.quorate.app.document;

import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.effective.Observed;
import org.quorate.model.Topology;
import org.quorate.simulate.whatif.Predictions;

/// The facts of a window's last topologies, with all that was computed from them. Undo and redo find them again, and new facts share
/// their [Predictions]. A large design keeps fewer, and all yield if memory is short. Belongs to the JavaFX thread.
final class RecentFacts {

    static final int MOST = 10;
    /// The room for all but the present and the previous facts, in the unit of [Predictions#keptSize]; about 100 MB.
    private static final long ROOM = 300_000;
    private static final int SIZE_OF_ELEMENT = 100;

    /// @param topology as the design has it, without the user's agents
    private record Entry(Topology topology, SoftReference<Facts> kept) {

        Optional<Facts> facts() {
            return Optional.ofNullable(kept.get());
        }
    }

    /// The latest first.
    private final List<Entry> entries = new ArrayList<>();

    Facts of(Topology topology, Map<String, String> ownAgents, Optional<Observed> status) {
        Facts facts = take(topology, ownAgents, status).orElseGet(() -> create(topology.withOwnAgents(ownAgents), status));
        entries.addFirst(new Entry(topology, new SoftReference<>(facts)));
        forgetOldest();
        return facts;
    }

    List<Facts> all() {
        return entries.stream().flatMap(entry -> entry.facts().stream()).toList();
    }

    void clear() {
        entries.clear();
    }

    private Optional<Facts> take(Topology topology, Map<String, String> ownAgents, Optional<Observed> status) {
        for (int i = 0; i < entries.size(); i++) {
            Optional<Facts> found =
                    entries.get(i).facts()
                            .filter(facts -> facts.topology().ownAgents().equals(ownAgents) && facts.observed().equals(status));
            if (entries.get(i).topology() == topology && found.isPresent()) {
                entries.remove(i);
                return found;
            }
        }
        return Optional.empty();
    }

    private Facts create(Topology topology, Optional<Observed> status) {
        Facts facts = Facts.of(topology, status);
        Predictions.keepFor(facts, all());
        return facts;
    }

    private void forgetOldest() {
        long used = 0;
        for (int i = 2; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            used += (long) SIZE_OF_ELEMENT * entry.topology().elements().size() + entry.facts().map(Predictions::keptSize).orElse(0L);
            if (i == MOST || used > ROOM) {
                entries.subList(i, entries.size()).clear();
            }
        }
    }
}
