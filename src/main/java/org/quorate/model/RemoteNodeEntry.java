package org.quorate.model;

import java.util.List;
import java.util.Optional;

/// What the CIB's `<nodes>` says of a remote or guest node: attributes and utilization. The node itself follows from
/// its connection resource; an entry without one is a leftover.
///
/// @param name     the node name
/// @param platform as that of a [ClusterNode]; only the design has it
public record RemoteNodeEntry(ElementId id, String name, List<NvSet> attributes, List<NvSet> utilization,
                              Foreign foreign, Optional<String> platform) implements ClusterElement {

    public RemoteNodeEntry {
        attributes = List.copyOf(attributes);
        utilization = List.copyOf(utilization);
    }

    /// Creates an entry that has no settings yet.
    public static RemoteNodeEntry empty(ElementId id, String name) {
        return new RemoteNodeEntry(id, name, List.of(), List.of(), Foreign.NONE, Optional.empty());
    }

    /// An entry that states only a platform is not exported.
    public boolean isInCib() {
        return platform.isEmpty() || !attributes.isEmpty() || !utilization.isEmpty() || !foreign.isEmpty();
    }

    public RemoteNodeEntry withPlatform(Optional<String> newPlatform) {
        return new RemoteNodeEntry(id, name, attributes, utilization, foreign, newPlatform);
    }

    public RemoteNodeEntry withName(String newName) {
        return new RemoteNodeEntry(id, newName, attributes, utilization, foreign, platform);
    }

    public RemoteNodeEntry withAttributes(List<NvSet> newAttributes) {
        return new RemoteNodeEntry(id, name, newAttributes, utilization, foreign, platform);
    }

    public RemoteNodeEntry withUtilization(List<NvSet> newUtilization) {
        return new RemoteNodeEntry(id, name, attributes, newUtilization, foreign, platform);
    }
}
