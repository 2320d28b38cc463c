package org.quorate.layout.cluster;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Finding;
import org.quorate.model.ElementId;

/// A node at one place of the Cluster view. A bundle replica counts as a guest node.
///
/// @param holder   the member at which the node is drawn; empty for members and for nodes that are not connected
/// @param findings its errors and warnings
public record ShownNode(Node node, Optional<String> holder, NodeActivity activity, List<Finding> findings) {

    public ShownNode {
        findings = List.copyOf(findings);
    }

    public String name() {
        return node.name();
    }

    /// Returns the host or VM, or else the node's own object.
    public ElementId machine() {
        return node.machine().orElse(node.element());
    }

    /// Returns the object that a click selects.
    public ElementId id() {
        return node.isClusterNode() ? node.element() : machine();
    }

    public boolean isAmong(Set<ElementId> ids) {
        return ids.contains(node.element()) || ids.contains(machine());
    }
}
