package org.quorate.layout.cluster;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.ElementId;

/// A box of the Cluster view: one node, or a fold of nodes with the same kind, holder and activity.
///
/// @param fold the key of the fold that the box is or belongs to
public record NodeBox(Form form, List<ShownNode> nodes, Optional<String> fold) {

    public enum Form {
        NODE, COLLAPSED, EXPANDED
    }

    public NodeBox {
        nodes = List.copyOf(nodes);
    }

    static NodeBox of(ShownNode node, Optional<String> fold) {
        return new NodeBox(Form.NODE, List.of(node), fold);
    }

    /// Identifies the box across layouts.
    public String key() {
        return isFold() ? fold.orElseThrow()
                : (isOutline() ? "outline " : "node ") + first().node().element().value() + " " + first().name();
    }

    public ShownNode first() {
        return nodes.getFirst();
    }

    public Node.Kind kind() {
        return first().node().kind();
    }

    public boolean isFold() {
        return form != Form.NODE;
    }

    public boolean isOutline() {
        return first().activity() == NodeActivity.LEFT;
    }

    public List<String> names() {
        return nodes.stream().map(ShownNode::name).toList();
    }

    public List<ElementId> ids() {
        return nodes.stream().map(ShownNode::id).distinct().toList();
    }

    /// Returns the cluster node, or the connection resources, VM resources and bundles.
    public List<ElementId> elements() {
        return nodes.stream().map(each -> each.node().element()).distinct().toList();
    }

    /// Returns whether this is the box in which one of some objects is located.
    public boolean shows(Set<ElementId> ids) {
        return form != Form.EXPANDED && !isOutline() && nodes.stream().anyMatch(node -> node.isAmong(ids));
    }
}
