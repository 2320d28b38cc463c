package org.quorate.designfile.yaml;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.designfile.yaml.TreeMerge.Side;

/// Decides which item of a merged list must precede which. A pair keeps the order that a side gave it by a move, an addition or a
/// replacement, or else the order that both sides have kept.
final class RelativeOrders {

    private final Map<Object, Integer> base;
    private final Map<Object, Integer> ours;
    private final Map<Object, Integer> theirs;
    private final Set<Object> ourReplacements;
    private final Set<Object> theirReplacements;

    RelativeOrders(Set<Object> base, Set<Object> ours, Set<Object> theirs, MatchedItems matched) {
        this.base = positions(base);
        this.ours = positions(ours);
        this.theirs = positions(theirs);
        ourReplacements = ours.stream().filter(key -> matched.isReplaced(Side.OURS, key)).collect(Collectors.toSet());
        theirReplacements = theirs.stream().filter(key -> matched.isReplaced(Side.THEIRS, key)).collect(Collectors.toSet());
    }

    private static Map<Object, Integer> positions(Set<Object> keys) {
        Map<Object, Integer> positions = new HashMap<>();
        keys.forEach(key -> positions.put(key, positions.size()));
        return positions;
    }

    /// Sorts the keys that no side has removed. Empty if no order satisfies both sides.
    ///
    /// @param preferred decides where the sides allow several orders
    Optional<List<Object>> sorted(List<Object> preferred) {
        List<Object> waiting = new ArrayList<>(preferred);
        waiting.removeIf(key -> base.containsKey(key) && !(ours.containsKey(key) && theirs.containsKey(key)));
        List<Object> sorted = new ArrayList<>();
        while (!waiting.isEmpty()) {
            Optional<Object> next = waiting.stream().filter(key -> mayBeFirst(key, waiting)).findFirst();
            if (next.isEmpty()) {
                return Optional.empty();
            }
            waiting.remove(next.get());
            sorted.add(next.get());
        }
        return Optional.of(sorted);
    }

    private boolean mayBeFirst(Object key, List<Object> others) {
        return others.stream().noneMatch(other -> mustPrecede(other, key));
    }

    private boolean mustPrecede(Object first, Object second) {
        boolean inOurs = precedes(ours, first, second);
        boolean inTheirs = precedes(theirs, first, second);
        return (inOurs && inTheirs) || (inOurs && isNew(first, second, ourReplacements))
                || (inTheirs && isNew(first, second, theirReplacements));
    }

    private boolean isNew(Object first, Object second, Set<Object> replacements) {
        return !precedes(base, first, second) || replacements.contains(first) || replacements.contains(second);
    }

    private static boolean precedes(Map<Object, Integer> positions, Object first, Object second) {
        Integer one = positions.get(first);
        Integer other = positions.get(second);
        return one != null && other != null && one < other;
    }
}
