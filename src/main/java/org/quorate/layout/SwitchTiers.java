package org.quorate.layout;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.model.ElementId;
import org.quorate.model.Switch;
import org.quorate.model.Topology;

/// Ranks switches by their uplinks. A switch that serves no other has tier 0, and each switch is above all that it serves.
/// Switches whose uplinks form a loop are peers, and share a tier.
final class SwitchTiers {

    private final Map<ElementId, List<ElementId>> uplinks = new HashMap<>();
    private final Map<ElementId, Set<ElementId>> reached = new HashMap<>();
    private final Map<ElementId, Integer> tiers = new HashMap<>();

    SwitchTiers(Topology topology) {
        topology.all(Switch.class).forEach(device -> uplinks.put(device.id(), device.uplinks()));
        Deque<ElementId> raised = new ArrayDeque<>(uplinks.keySet());
        while (!raised.isEmpty()) {
            ElementId lower = raised.remove();
            for (ElementId upper : uplinks.getOrDefault(lower, List.of())) {
                boolean isPeer = reached.computeIfAbsent(upper, this::reachedFrom).contains(lower);
                int least = of(lower) + (isPeer ? 0 : 1);
                if (of(upper) < least) {
                    tiers.put(upper, least);
                    raised.add(upper);
                }
            }
        }
    }

    int of(ElementId device) {
        return tiers.getOrDefault(device, 0);
    }

    private Set<ElementId> reachedFrom(ElementId start) {
        Set<ElementId> found = new HashSet<>();
        Deque<ElementId> open = new ArrayDeque<>(List.of(start));
        while (!open.isEmpty()) {
            ElementId next = open.remove();
            if (found.add(next)) {
                open.addAll(uplinks.getOrDefault(next, List.of()));
            }
        }
        return found;
    }
}
