package org.quorate.text;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Groups the items that share a row.
public final class Groups {

    private Groups() {
    }

    /// The groups are in the order of their first items.
    public static <T> List<List<T>> of(Collection<T> items, Function<T, Object> key) {
        return List.copyOf(items.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList())).values());
    }
}
