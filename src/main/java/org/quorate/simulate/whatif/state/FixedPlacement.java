package org.quorate.simulate.whatif.state;

import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.model.Ordered;

/// An immutable, ordered map from instances to nodes. Conditions share it, because a copy for each failure is slow in a large cluster.
final class FixedPlacement extends AbstractMap<String, String> {

    private final Map<String, String> nodes;

    private FixedPlacement(Map<String, String> placement) {
        nodes = Ordered.copyOf(placement);
    }

    static Map<String, String> copyOf(Map<String, String> placement) {
        return placement instanceof FixedPlacement ? placement : new FixedPlacement(placement);
    }

    @Override
    public @Nullable String get(Object instance) {
        return nodes.get(instance);
    }

    @Override
    public boolean containsKey(Object instance) {
        return nodes.containsKey(instance);
    }

    @Override
    public Set<Map.Entry<String, String>> entrySet() {
        return nodes.entrySet();
    }
}
