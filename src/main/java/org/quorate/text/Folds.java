package org.quorate.text;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Groups the similar items of a long list, so that a text can show one and count the others.
public final class Folds {

    /// Up to this many similar items are listed in full.
    public static final int MOST_LISTED = 8;

    private Folds() {
    }

    /// Puts each item into exactly one group. The groups are in the order of their first items.
    ///
    /// @param key is equal for similar items
    public static <T> List<List<T>> of(List<T> items, Function<T, ?> key) {
        Map<Object, List<T>> byKey = new HashMap<>();
        List<List<T>> peers = new ArrayList<>();
        for (T item : items) {
            peers.add(byKey.computeIfAbsent(key.apply(item), _ -> new ArrayList<>()));
            peers.getLast().add(item);
        }
        Set<List<T>> listed = Collections.newSetFromMap(new IdentityHashMap<>());
        List<List<T>> groups = new ArrayList<>();
        for (int i = 0; i < items.size(); i++) {
            if (peers.get(i).size() <= MOST_LISTED) {
                groups.add(List.of(items.get(i)));
            } else if (listed.add(peers.get(i))) {
                groups.add(peers.get(i));
            }
        }
        return groups;
    }

    /// Describes all items but the first: `19 similar nodes: node2 to node20`. Empty: there is only one.
    public static <T> Optional<String> others(List<T> group, String noun, Function<T, String> name) {
        return group.size() < 2 ? Optional.empty()
                : Optional.of(
                        Count.of(group.size() - 1, "similar " + noun) + ": " + Ranges.sorted(group.stream().skip(1).map(name).toList()));
    }

    /// Joins a few names with a separator, and gives many as ranges.
    public static String names(List<String> names, String separator) {
        return names.size() > MOST_LISTED ? Ranges.sorted(names) : String.join(separator, names);
    }
}
