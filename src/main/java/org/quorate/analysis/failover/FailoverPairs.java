package org.quorate.analysis.failover;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;

/// The failover pairs of a design: two nodes that have the same value of a node attribute. The value is only a label, so a pair
/// survives a rename.
public final class FailoverPairs {

    public static final String ATTRIBUTE = "failover-pair";

    private final Map<String, String> partners = new HashMap<>();

    public FailoverPairs(Facts facts) {
        Map<String, List<String>> byLabel = new HashMap<>();
        for (Node node : facts.nodes().all()) {
            Optional<String> label = facts.nodes().attribute(node.name(), ATTRIBUTE);
            label.ifPresent(text -> byLabel.computeIfAbsent(text, _ -> new ArrayList<>()).add(node.name()));
        }
        for (List<String> members : byLabel.values()) {
            if (members.size() == 2) {
                partners.put(members.getFirst(), members.getLast());
                partners.put(members.getLast(), members.getFirst());
            }
        }
    }

    public Optional<String> partner(String node) {
        return Optional.ofNullable(partners.get(node));
    }

    /// The same nodes: first the pairs among them, each node beside its partner, then the others.
    public List<String> adjacent(List<String> nodes) {
        Set<String> given = Set.copyOf(nodes);
        Set<String> ordered = new LinkedHashSet<>();
        for (String node : nodes) {
            partner(node).filter(given::contains).ifPresent(partner -> ordered.addAll(List.of(node, partner)));
        }
        ordered.addAll(nodes);
        return List.copyOf(ordered);
    }
}
