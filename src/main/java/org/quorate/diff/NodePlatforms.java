package org.quorate.diff;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.NaturalId;
import org.quorate.model.Primitive;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;

/// Compares the platforms of nodes, which neither the CIB nor corosync.conf contains.
final class NodePlatforms {

    private NodePlatforms() {
    }

    /// Returns the platforms by node. That of a node which the other design lacks belongs to the change that adds or removes the node.
    static Map<String, String> stated(Topology topology, Topology other) {
        Map<String, String> platforms = new LinkedHashMap<>();
        topology.all(ClusterNode.class).forEach(node -> node.platform().ifPresent(platform -> platforms.put(node.name(), platform)));
        topology.all(RemoteNodeEntry.class).forEach(node -> node.platform().ifPresent(platform -> platforms.put(node.name(), platform)));
        if (!platforms.isEmpty()) {
            platforms.keySet().retainAll(nodes(topology));
            platforms.keySet().retainAll(nodes(other));
        }
        return platforms;
    }

    /// Returns the later design with the platforms of the earlier one.
    static Design restored(Topology before, Design after) {
        Map<String, String> old = stated(before, after.topology());
        Set<String> names = new LinkedHashSet<>(old.keySet());
        names.addAll(stated(after.topology(), before).keySet());
        Design design = after;
        for (String name : names) {
            Optional<String> platform = Optional.ofNullable(old.get(name));
            ClusterNode node = design.topology().named(ClusterNode.class, name).orElse(null);
            if (node == null) {
                design = withRemotePlatform(design, name, platform, before);
            } else if (!node.platform().equals(platform)) {
                design = Edit.put("", Components.with(node, "platform", platform)).apply(design);
            }
        }
        return design;
    }

    /// An entry that states only a platform comes and goes with it.
    private static Design withRemotePlatform(Design design, String name, Optional<String> platform, Topology before) {
        Optional<RemoteNodeEntry> old = before.named(RemoteNodeEntry.class, name);
        RemoteNodeEntry entry = design.topology().named(RemoteNodeEntry.class, name).orElse(null);
        if (entry == null) {
            ElementId id = NaturalId.free(design.topology().elements(), RemoteNodeEntry.class, name);
            return Edit.put("", new RemoteNodeEntry(id, name, List.of(), List.of(), Foreign.NONE, platform)).apply(design);
        }
        boolean isLeftEmpty = platform.isEmpty() && old.isEmpty() && !entry.isInCib();
        return (isLeftEmpty ? Edit.remove("", List.of(entry.id())) : Edit.put("", entry.withPlatform(platform))).apply(design);
    }

    private static Set<String> nodes(Topology topology) {
        Set<String> names = new HashSet<>(topology.all(ClusterNode.class).map(ClusterNode::name).toList());
        for (Primitive primitive : topology.all(Primitive.class).toList()) {
            (topology.isRemoteConnection(primitive) ? Optional.of(primitive.name()) : primitive.guestNode()).ifPresent(names::add);
        }
        return names;
    }
}
