package org.quorate.layout;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.quorate.analysis.hardware.Part;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Topology;

/// The cables, uplinks and site links in which two designs differ. A port that only has another number or name is unchanged.
///
/// @param added          cables of the later design
/// @param moved          cables of the later design that replace a removed one of the same object and network
/// @param removed        cables of the earlier design
/// @param removedTargets the switches and networks to which only removed cables lead
public record CableChanges(Set<Cable> added, Set<Cable> moved, Set<Cable> removed, Set<ElementId> removedTargets) {

    public static final CableChanges NONE = new CableChanges(Set.of(), Set.of(), Set.of(), Set.of());

    public static CableChanges between(Topology before, Topology after) {
        Set<Cable> earlier = cables(before);
        Set<Cable> later = cables(after);
        Set<Cable> removed = new LinkedHashSet<>(earlier);
        Set<Cable> added = new LinkedHashSet<>(later);
        removed.removeAll(later);
        added.removeAll(earlier);
        pair(added, removed, CableChanges::connection).forEach((now, was) -> {
            added.remove(now);
            removed.remove(was);
        });
        Set<Cable> moved = new HashSet<>(pair(added, removed, CableChanges::origin).keySet());
        added.removeAll(moved);
        Set<ElementId> targets = new HashSet<>();
        removed.forEach(cable -> cable.to().ifPresent(targets::add));
        later.stream().filter(cable -> cable.from().aspect() != Part.Aspect.WHOLE).forEach(cable -> cable.to().ifPresent(targets::remove));
        return new CableChanges(added, moved, removed, targets);
    }

    public boolean isEmpty() {
        return added.isEmpty() && moved.isEmpty() && removed.isEmpty();
    }

    /// Pairs each later cable with at most one earlier cable that has the same key.
    private static Map<Cable, Cable> pair(Set<Cable> later, Set<Cable> earlier, Function<Cable, List<?>> key) {
        Map<List<?>, Deque<Cable>> unpaired = new HashMap<>();
        earlier.forEach(cable -> unpaired.computeIfAbsent(key.apply(cable), _ -> new ArrayDeque<>()).add(cable));
        Map<Cable, Cable> pairs = new HashMap<>();
        for (Cable cable : later) {
            Deque<Cable> candidates = unpaired.get(key.apply(cable));
            if (candidates != null && !candidates.isEmpty()) {
                pairs.put(cable, candidates.remove());
            }
        }
        return pairs;
    }

    private static List<?> origin(Cable cable) {
        return List.of(cable.from().element(), cable.from().aspect(), cable.network());
    }

    private static List<?> connection(Cable cable) {
        return List.of(origin(cable), cable.to());
    }

    private static Set<Cable> cables(Topology topology) {
        Cable.OfPorts ports = new Cable.OfPorts(topology);
        Set<Cable> cables = new LinkedHashSet<>();
        for (Element element : topology.all(Element.class).toList()) {
            cables.addAll(ports.of(element));
            cables.addAll(Cable.links(element, topology));
        }
        return cables;
    }
}
