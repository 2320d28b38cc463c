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
/// @param acting  other differences that make Pacemaker start, stop or move a resource
/// @param harmless other differences whose effects were simulated, and that have none
public record Reasons(Map<Consequence, List<ObjectChange>> because, Map<ObjectChange, Consequence> kept, List<ObjectChange> acting,
        List<ObjectChange> harmless) {

    public Reasons {
        because = Ordered.copyOf(because);
        kept = Ordered.copyOf(kept);
        acting = List.copyOf(acting);
        harmless = List.copyOf(harmless);
    }

    public Reasons(Map<Consequence, List<ObjectChange>> because, Map<ObjectChange, Consequence> kept) {
        this(because, kept, List.of(), List.of());
    }

    /// The causes of a consequence that cause no earlier one, for a list that has each difference once.
    public List<ObjectChange> firstUnder(Consequence consequence) {
        List<ObjectChange> earlier = because.entrySet().stream().takeWhile(entry -> !entry.getKey().equals(consequence))
                .flatMap(entry -> entry.getValue().stream()).toList();
        return because.getOrDefault(consequence, List.of()).stream().filter(change -> !earlier.contains(change)).toList();
    }

    /// Differences for which no effect was found.
    public List<ObjectChange> without(List<ObjectChange> changes) {
        List<ObjectChange> told = Stream.concat(because.values().stream().flatMap(List::stream), kept.keySet().stream()).toList();
        return changes.stream().filter(change -> !told.contains(change) && !acting.contains(change)).toList();
    }
}
