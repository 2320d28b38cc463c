package org.quorate.designfile.yaml;

import java.util.ArrayList;
import java.util.List;

/// Locates a value in a merge, by keys and the names of list items.
public record MergePath(List<String> steps) {

    static final MergePath ROOT = new MergePath(List.of());

    public MergePath {
        steps = List.copyOf(steps);
    }

    MergePath then(Object step) {
        List<String> longer = new ArrayList<>(steps);
        longer.add(step.toString());
        return new MergePath(longer);
    }

    /// Whether one of the two paths starts with the other.
    public boolean overlaps(MergePath other) {
        int length = Math.min(steps.size(), other.steps.size());
        return steps.subList(0, length).equals(other.steps.subList(0, length));
    }

    @Override
    public String toString() {
        return String.join(" › ", steps);
    }
}
