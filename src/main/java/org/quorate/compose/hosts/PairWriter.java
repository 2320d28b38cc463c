package org.quorate.compose.hosts;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FailoverPairs;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Foreign;
import org.quorate.model.NvSet;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Value;

/// Writes [FailoverPairs] to a design.
public final class PairWriter {

    private final Inventory inventory;
    private final FailoverPairs present;

    public PairWriter(Design design, Facts facts) {
        inventory = new Inventory(design, facts);
        present = new FailoverPairs(facts);
    }

    /// A former partner of either node is then in no pair.
    public void pair(String node, String partner) {
        if (present.partner(node).equals(Optional.of(partner))) {
            return;
        }
        Optional<Value> label = Optional.of(Value.of(node + "+" + partner));
        for (String member : List.of(node, partner)) {
            present.partner(member).filter(this::hasOldLabel).ifPresent(former -> label(former, Optional.empty()));
        }
        label(node, label);
        label(partner, label);
    }

    private boolean hasOldLabel(String node) {
        List<NvSet> attributes = clusterNode(node).map(ClusterNode::attributes).orElseGet(() -> entry(node).attributes());
        return NvSet.text(attributes, FailoverPairs.ATTRIBUTE).equals(inventory.facts().nodes().attribute(node, FailoverPairs.ATTRIBUTE));
    }

    private void label(String node, Optional<Value> label) {
        Optional<ClusterNode> member = clusterNode(node);
        if (member.isPresent()) {
            inventory.put(member.get().withAttributes(NvSet.with(member.get().attributes(), FailoverPairs.ATTRIBUTE, label)));
        } else {
            RemoteNodeEntry entry = entry(node);
            inventory.put(entry.withAttributes(NvSet.with(entry.attributes(), FailoverPairs.ATTRIBUTE, label)));
        }
    }

    private Optional<ClusterNode> clusterNode(String name) {
        return inventory.named(ClusterNode.class, name);
    }

    private RemoteNodeEntry entry(String name) {
        return inventory.provide(RemoteNodeEntry.class, name, id -> new RemoteNodeEntry(id, name, List.of(), List.of(), Foreign.NONE));
    }

    public Design design() {
        return inventory.design();
    }
}
