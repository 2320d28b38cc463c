package org.quorate.importing.pcs.command;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Records how to undo the changes of the current command, so that a refused command leaves nothing behind.
final class Journal {

    private final Deque<Runnable> undo = new ArrayDeque<>();
    private int line;

    void startCommand(int number) {
        line = number;
    }

    /// Returns the line of the current command.
    int line() {
        return line;
    }

    void record(Runnable inverse) {
        undo.push(inverse);
    }

    /// Sets an entry of a map, or removes it if the value is null.
    <K, V> void put(Map<K, V> map, K key, @Nullable V value) {
        V old = value == null ? map.remove(key) : map.put(key, value);
        record(() -> map.compute(key, (_, _) -> old));
    }

    <T> void add(Set<T> set, T value) {
        if (set.add(value)) {
            record(() -> set.remove(value));
        }
    }

    <T> void clear(Set<T> set) {
        List<T> old = List.copyOf(set);
        set.clear();
        record(() -> set.addAll(old));
    }

    void commit() {
        undo.clear();
    }

    void rollBack() {
        while (!undo.isEmpty()) {
            undo.pop().run();
        }
    }
}
