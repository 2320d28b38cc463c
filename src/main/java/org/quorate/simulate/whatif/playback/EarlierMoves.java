package org.quorate.simulate.whatif.playback;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.simulate.whatif.placement.Fate;

/// Finds where resources ran before the first of several events.
public final class EarlierMoves {
    /// The results of the first event, by resource. Empty while that event is the present one.
    private final Map<String, List<Fate>> atFirst;

    public EarlierMoves(Snapshot snapshot) {
        atFirst = snapshot.past().stream().limit(1).flatMap(outcome -> outcome.fates().stream())
                .collect(Collectors.groupingBy(Fate::resource));
    }

    /// Returns the first node of an instance, unless it ends on a node that its resource had then. Clone instances stand for each other.
    public Optional<String> origin(Fate fate) {
        List<Fate> first = atFirst.getOrDefault(fate.resource(), List.of());
        return first.stream().anyMatch(each -> each.from().equals(fate.to())) ? Optional.empty()
                : first.stream().filter(each -> each.instance().equals(fate.instance())).findFirst().flatMap(Fate::from);
    }
}
