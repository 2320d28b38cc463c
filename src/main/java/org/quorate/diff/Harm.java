package org.quorate.diff;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.simulate.sweep.SweepResult;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// What a failure does, or of that what another one does not.
///
/// @param quorumLost whether nobody goes on
/// @param unfenced   nodes that are lost and cannot be fenced
/// @param lost       services that no longer run
record Harm(boolean quorumLost, Set<String> unfenced, Set<String> lost) {

    static final Harm NONE = new Harm(false, Set.of(), Set.of());

    private static final int NAMED = 4;

    static Harm of(SweepResult.Failure failure) {
        return new Harm(!failure.quorate(), new LinkedHashSet<>(failure.unfenceable()), new LinkedHashSet<>(failure.lost()));
    }

    boolean isNone() {
        return !quorumLost && unfenced.isEmpty() && lost.isEmpty();
    }

    Harm without(Harm other) {
        return new Harm(quorumLost && !other.quorumLost, rest(unfenced, other.unfenced), rest(lost, other.lost));
    }

    /// Without the services that are not among these.
    Harm among(Set<String> services) {
        Set<String> known = new LinkedHashSet<>(lost);
        known.retainAll(services);
        return new Harm(quorumLost, unfenced, known);
    }

    /// @param names new names of nodes, by their old ones
    Harm renamed(Map<String, String> names) {
        return new Harm(quorumLost, new LinkedHashSet<>(unfenced.stream().map(node -> names.getOrDefault(node, node)).toList()), lost);
    }

    private static Set<String> rest(Set<String> all, Set<String> without) {
        Set<String> rest = new LinkedHashSet<>(all);
        rest.removeAll(without);
        return rest;
    }

    /// The more, the worse.
    int weight() {
        return (quorumLost ? 1000 : 0) + 10 * unfenced.size() + lost.size();
    }

    String text() {
        List<String> texts = new ArrayList<>();
        if (quorumLost) {
            texts.add("quorum is lost");
        }
        if (!unfenced.isEmpty()) {
            texts.add(Names.first(List.copyOf(unfenced), NAMED) + " cannot be fenced");
        }
        if (!lost.isEmpty()) {
            texts.add(Names.first(List.copyOf(lost), NAMED) + Count.form(lost.size(), " stays stopped", " stay stopped"));
        }
        return String.join("; ", texts);
    }
}
