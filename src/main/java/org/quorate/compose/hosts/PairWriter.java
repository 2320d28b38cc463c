package org.quorate.compose.hosts;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.FailoverPairs;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.NvSet;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Value;

/// Writes [FailoverPairs] to a design.
public final class PairWriter {

    private final Inventory inventory;
    private final FailoverPairs present;
    /// The current label of each node that has one.
    private final Map<String, String> labels = new HashMap<>();
    private final Set<String> paired = new HashSet<>();

    public PairWriter(Design design, Facts facts) {
        inventory = new Inventory(design, facts);
        present = new FailoverPairs(facts);
        for (Node node : facts.nodes().all()) {
            facts.nodes().attribute(node.name(), FailoverPairs.ATTRIBUTE).ifPresent(label -> labels.put(node.name(), label));
        }
    }

    /// A former partner of either node is then in no pair.
    public void pair(String node, String partner) {
        if (present.partner(node).equals(Optional.of(partner))) {
            return;
        }
        paired.addAll(List.of(node, partner));
        for (String member : List.of(node, partner)) {
            present.partner(member).filter(former -> !paired.contains(former)).ifPresent(former -> label(former, Optional.empty()));
            label(member, Optional.of(node + "+" + partner));
        }
    }

    /// Replaces the label of a pair; false if another node has that label.
    public boolean name(String node, String partner, String name) {
        List<String> members = List.of(node, partner);
        if (labels.entrySet().stream().anyMatch(each -> each.getValue().equals(name) && !members.contains(each.getKey()))) {
            return false;
        }
        members.stream().filter(member -> !name.equals(labels.get(member))).forEach(member -> label(member, Optional.of(name)));
        return true;
    }

    private void label(String node, Optional<String> text) {
        labels.compute(node, (_, _) -> text.orElse(null));
        Optional<Value> label = text.map(Value::of);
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
        return inventory.provide(RemoteNodeEntry.class, name, id -> RemoteNodeEntry.empty(id, name));
    }

    public Design design() {
        return inventory.design();
    }
}
