package org.quorate.layout.cluster;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.finding.Finding;

/// Folds the guest nodes or the remote nodes of one member into counts.
final class NodeFolding {

    static final int MOST_GUESTS = 6;
    static final int MOST_REMOTES = 2;
    /// If more nodes of a fold break the same rule, the fold is marked instead. Otherwise they would hide the rarer findings.
    private static final int MOST_PER_RULE = 8;

    private NodeFolding() {
    }

    /// @param nodes of one kind and one holder
    /// @param most  the number of nodes with one activity that stay unfolded
    static List<NodeBox> boxes(List<ShownNode> nodes, int most, ClusterChoices choices) {
        Map<NodeActivity, List<ShownNode>> byActivity = nodes.stream().collect(Collectors.groupingBy(ShownNode::activity));
        Set<NodeActivity> folded = EnumSet.noneOf(NodeActivity.class);
        List<NodeBox> boxes = new ArrayList<>();
        for (ShownNode node : nodes) {
            List<ShownNode> alike = byActivity.getOrDefault(node.activity(), List.of());
            if (alike.size() <= (choices.isCompact() && node.activity() == NodeActivity.NORMAL ? 1 : most)) {
                boxes.add(NodeBox.of(node, Optional.empty()));
            } else if (folded.add(node.activity())) {
                boxes.addAll(fold(alike, choices));
            }
        }
        return boxes;
    }

    private static List<NodeBox> fold(List<ShownNode> nodes, ClusterChoices choices) {
        ShownNode first = nodes.getFirst();
        String key = "fold " + first.node().kind() + " " + first.activity() + " " + first.holder().orElse("");
        Optional<String> fold = Optional.of(key);
        if (choices.expanded().contains(key)) {
            return headed(new NodeBox(NodeBox.Form.EXPANDED, nodes, fold), nodes.stream());
        }
        Map<String, Long> counts = nodes.stream().flatMap(node -> node.findings().stream().map(Finding::rule).distinct())
                .collect(Collectors.groupingBy(rule -> rule, Collectors.counting()));
        Predicate<ShownNode> visible = node -> node.isAmong(choices.revealed())
                || node.findings().stream().anyMatch(finding -> counts.getOrDefault(finding.rule(), 0L) <= MOST_PER_RULE);
        List<ShownNode> hidden = nodes.stream().filter(visible.negate()).toList();
        return hidden.size() < 2 ? nodes.stream().map(node -> NodeBox.of(node, fold)).toList()
                : headed(new NodeBox(NodeBox.Form.COLLAPSED, hidden, fold), nodes.stream().filter(visible));
    }

    private static List<NodeBox> headed(NodeBox head, Stream<ShownNode> visible) {
        return Stream.concat(Stream.of(head), visible.map(node -> NodeBox.of(node, head.fold()))).toList();
    }
}
