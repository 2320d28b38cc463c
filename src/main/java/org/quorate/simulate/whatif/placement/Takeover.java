package org.quorate.simulate.whatif.placement;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// An instance that continues the work of another node: it moves, is promoted, or replaces the only instance of its clone.
///
/// @param from the node where it ran, or where the replaced instance ran
public record Takeover(Fate fate, Optional<String> from) {

    public static List<Takeover> in(List<Fate> fates) {
        Map<String, List<Fate>> earlier = fates.stream().noneMatch(fate -> fate.turn() == Turn.STARTED) ? Map.of()
                : fates.stream().filter(fate -> fate.from().isPresent()).collect(Collectors.groupingBy(Fate::resource));
        List<Takeover> takeovers = new ArrayList<>();
        for (Fate fate : fates) {
            if (fate.turn() == Turn.MOVED || fate.turn() == Turn.PROMOTED) {
                takeovers.add(new Takeover(fate, fate.from()));
            } else if (fate.turn() == Turn.STARTED) {
                List<Fate> replaced = earlier.getOrDefault(fate.resource(), List.of());
                if (replaced.size() == 1 && replaced.getFirst().turn() == Turn.ENDED) {
                    takeovers.add(new Takeover(fate, replaced.getFirst().from()));
                }
            }
        }
        return takeovers;
    }
}
