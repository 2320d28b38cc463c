package org.quorate.compose;

import java.util.List;
import java.util.Optional;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.NaturalId;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;

/// Edits the platform of a remote or guest node. Its entry is added and removed as needed, so that the CIB does not change.
public final class RemotePlatforms {

    private RemotePlatforms() {
    }

    /// Returns the entry of a node, or a new one that is not in the design yet.
    public static RemoteNodeEntry entry(Topology topology, String node) {
        return topology.named(RemoteNodeEntry.class, node).orElseGet(() -> new RemoteNodeEntry(
                NaturalId.free(topology.elements(), RemoteNodeEntry.class, node), node, List.of(), List.of(), Foreign.NONE, Optional
                        .empty()));
    }

    public static Edit set(String node, Optional<String> platform) {
        return Edit.of("Change OS and architecture of " + node, design -> {
            RemoteNodeEntry entry = entry(design.topology(), node);
            return entry.platform().equals(platform) ? design : Edit.put("", entry.withPlatform(platform)).apply(design);
        }).completed(RemotePlatforms::withoutEmptied);
    }

    /// Gives a cluster node the platform that it had as a remote or guest node.
    public static ClusterNode carriedTo(ClusterNode node, Optional<RemoteNodeEntry> entry) {
        Optional<String> platform = entry.flatMap(RemoteNodeEntry::platform);
        return platform.isEmpty() ? node : Components.with(node, "platform", platform);
    }

    /// Removes the entries that had only a platform, and have lost it.
    public static Design withoutEmptied(Design before, Design after) {
        List<ElementId> emptied = before.topology().all(RemoteNodeEntry.class)
                .filter(entry -> !entry.isInCib() && after.topology().elements().find(entry.id(), RemoteNodeEntry.class)
                        .equals(Optional.of(entry.withPlatform(Optional.empty()))))
                .map(RemoteNodeEntry::id).toList();
        return emptied.isEmpty() ? after : Edit.remove("", emptied).apply(after);
    }
}
