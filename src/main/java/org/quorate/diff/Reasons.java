package org.quorate.diff;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.export.change.ObjectChange;
import org.quorate.model.Ordered;

/// Which differences matter, and for what.
///
/// @param because each consequence with the differences that it comes from
/// @param kept    differences that keep something in order, with what would be so without them
public record Reasons(Map<Consequence, List<ObjectChange>> because, Map<ObjectChange, Consequence> kept) {

    public Reasons {
        because = Ordered.copyOf(because);
        kept = Ordered.copyOf(kept);
    }

    /// The causes of a consequence that cause no earlier one, for a list that has each difference once.
    public List<ObjectChange> firstUnder(Consequence consequence) {
        List<ObjectChange> earlier = because.entrySet().stream().takeWhile(entry -> !entry.getKey().equals(consequence))
                .flatMap(entry -> entry.getValue().stream()).toList();
        return because.getOrDefault(consequence, List.of()).stream().filter(change -> !earlier.contains(change)).toList();
    }

    /// Differences that change nothing by themselves.
    public List<ObjectChange> without(List<ObjectChange> changes) {
        List<ObjectChange> told = Stream.concat(because.values().stream().flatMap(List::stream), kept.keySet().stream()).toList();
        return changes.stream().filter(change -> !told.contains(change)).toList();
    }
}
