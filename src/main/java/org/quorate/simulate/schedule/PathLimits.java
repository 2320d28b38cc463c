package org.quorate.simulate.schedule;

import java.util.Map;
import java.util.Set;

/// The effects of cut paths on the scheduler. A real cluster learns them from failed operations and from its agents.
///
/// @param refused    by primitive, the nodes where it cannot start
/// @param attributes by node, the values that agents set instead of the usual ones
/// @param restarted  the primitives whose live migration fails
public record PathLimits(Map<String, Set<String>> refused, Map<String, Map<String, String>> attributes, Set<String> restarted) {

    public static final PathLimits NONE = new PathLimits(Map.of(), Map.of(), Set.of());

    public PathLimits {
        refused = Map.copyOf(refused);
        attributes = Map.copyOf(attributes);
        restarted = Set.copyOf(restarted);
    }

    public Set<String> refused(String primitive) {
        return refused.getOrDefault(primitive, Set.of());
    }

    public Map<String, String> attributes(String node) {
        return attributes.getOrDefault(node, Map.of());
    }
}
