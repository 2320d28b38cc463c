package org.quorate.importing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.Foreign;
import org.quorate.model.Primitive;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Topology;

/// Keeps the platforms of remote and guest nodes during an import, because no CIB has them.
final class KeptPlatforms {

    private KeptPlatforms() {
    }

    /// Returns the merged design with the platforms of the nodes that it still has.
    static Design in(Design merged, Design existing) {
        if (existing.topology().all(RemoteNodeEntry.class).allMatch(entry -> entry.platform().isEmpty())) {
            return merged;
        }
        Topology topology = merged.topology();
        Set<String> nodes = new HashSet<>();
        for (Primitive primitive : topology.all(Primitive.class).toList()) {
            if (topology.isRemoteConnection(primitive)) {
                nodes.add(primitive.name());
            }
            primitive.guestNode().ifPresent(nodes::add);
        }
        List<Element> updated = new ArrayList<>();
        // An entry that the import lacks returns to its place in the list of nodes.
        Map<ElementId, List<Element>> followers = new HashMap<>();
        List<Element> first = new ArrayList<>();
        List<Element> gap = first;
        for (Element old : existing.topology().elements()) {
            if (topology.elements().contains(old.id()) && (old instanceof ClusterNode || old instanceof RemoteNodeEntry)) {
                gap = new ArrayList<>();
                followers.put(old.id(), gap);
            }
            if (old instanceof RemoteNodeEntry entry && entry.platform().isPresent()) {
                RemoteNodeEntry present = topology.elements().find(entry.id(), RemoteNodeEntry.class).orElse(null);
                if (present != null) {
                    updated.add(present.withPlatform(entry.platform()));
                } else if (nodes.contains(entry.name())) {
                    gap.add(new RemoteNodeEntry(entry.id(), entry.name(), List.of(), List.of(), Foreign.NONE, entry.platform()));
                }
            }
        }
        List<Element> all = new ArrayList<>();
        for (Element element : topology.elements().with(updated)) {
            if (element instanceof ClusterNode || element instanceof RemoteNodeEntry) {
                all.addAll(first);
                first.clear();
            }
            all.add(element);
            all.addAll(followers.getOrDefault(element.id(), List.of()));
        }
        all.addAll(first);
        return merged.withTopology(topology.withElements(Elements.of(all)));
    }
}
