package org.quorate.compose.hosts;

import java.util.ArrayList;
import java.util.List;

/// Edits lists in which the position has a meaning, such as a node's addresses and a host's power supplies.
final class Slots {

    private Slots() {
    }

    /// @param unknown fills the gaps before the index; emptying the last slot removes it and the gaps before it
    static <T> List<T> with(List<T> slots, int index, T value, T unknown) {
        List<T> changed = new ArrayList<>(slots);
        while (changed.size() <= index) {
            changed.add(unknown);
        }
        changed.set(index, value);
        while (index >= changed.size() - 1 && !changed.isEmpty() && changed.getLast().equals(unknown)) {
            changed.removeLast();
        }
        return changed;
    }
}
