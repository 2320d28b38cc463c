package org.quorate.blueprint;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.analysis.Facts;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Counts the objects that a blueprint creates.
public final class Growth {

    private Growth() {
    }

    /// Returns a list such as "2 cluster nodes, 4 resources and 1 fence device".
    public static String between(Design before, Design after) {
        Map<String, Long> old = counts(before);
        List<String> added = new ArrayList<>();
        counts(after).forEach((noun, count) -> {
            if (count > old.getOrDefault(noun, 0L)) {
                added.add(Count.of(count - old.getOrDefault(noun, 0L), noun));
            }
        });
        return added.isEmpty() ? "no objects" : Names.listed(added, added.size());
    }

    private static Map<String, Long> counts(Design design) {
        Topology topology = design.topology();
        Map<String, Long> counts = new LinkedHashMap<>();
        Facts.of(topology).nodes().all().forEach(node -> counts.merge(node.kind().term(), 1L, Long::sum));
        counts.put("resource", topology.all(Primitive.class)
                .filter(each -> !topology.isFenceDevice(each) && !topology.isRemoteConnection(each)).count());
        counts.put("constraint", topology.all(Constraint.class).count());
        counts.put("fence device", topology.fenceDevices().count());
        counts.put("failure scenario", (long) design.scenarios().size());
        return counts;
    }
}
