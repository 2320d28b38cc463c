package org.quorate.layout.services;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.analysis.work.Lazy;

/// Keeps the rows of lanes, so an edit lays out only the lanes that it changes. Safe for several threads.
public final class RowCache {

    private static final int MOST = 1000;

    private final Map<LaneRows.Input, Lazy<LaneRows>> known = new ConcurrentHashMap<>();

    LaneRows rows(LaneRows.Input input) {
        if (known.size() >= MOST) {
            known.clear();
        }
        // The layout runs outside the map's lock, so a large lane delays only the threads that need it.
        return known.computeIfAbsent(input, _ -> new Lazy<>(() -> LaneRows.of(input))).get();
    }
}
