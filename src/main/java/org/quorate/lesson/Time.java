package org.quorate.lesson;

import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FenceDelays;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Primitive;
import org.quorate.simulate.Placement;

/// A time of a design that can be too short, although every prediction is the better for it.
public enum Time {
    /// after which corosync gives up on the token
    TOKEN_TIMEOUT("token timeout", "the token timeout", "a busy network can get a healthy node fenced"),
    /// how much later the cluster node with the most services is fenced than another
    HEAD_START("head start", "the head start of the node that runs the most services", "the wrong node can win a fence race");

    private final String word;
    private final String subject;
    private final String risk;

    Time(String word, String subject, String risk) {
        this.word = word;
        this.subject = subject;
        this.risk = risk;
    }

    /// As lessons call it.
    String word() {
        return word;
    }

    /// As goals call it.
    String subject() {
        return subject;
    }

    /// Returns what would go wrong if the time is too short.
    String risk() {
        return risk;
    }

    long millis(Facts facts) {
        return switch (this) {
            case TOKEN_TIMEOUT -> facts.totem().token();
            case HEAD_START -> headStart(facts);
        };
    }

    private static long headStart(Facts facts) {
        Map<String, Optional<String>> placed = Placement.estimate(facts).nodes();
        Set<String> devices = facts.topology().fenceDevices().map(Primitive::name).collect(Collectors.toSet());
        List<String> nodes = facts.nodes().clusterNodes().stream().map(Node::name).toList();
        long kept = nodes.stream().max(Comparator.comparingLong(node -> placed.entrySet().stream()
                .filter(entry -> !devices.contains(entry.getKey()) && entry.getValue().equals(Optional.of(node))).count()))
                .map(node -> delay(facts, node)).orElse(0L);
        long byPriority = FenceDelays.of(facts).byPriority();
        LongSummaryStatistics all = nodes.stream().mapToLong(node -> delay(facts, node)).summaryStatistics();
        if (nodes.isEmpty()) {
            return 0;
        }
        // below 0, another node has it
        return byPriority == 0 && kept == all.getMin() ? kept - all.getMax() : Math.max(kept - all.getMin(), byPriority);
    }

    private static long delay(Facts facts, String node) {
        return facts.fencing().covering(node).mapToLong(device -> FenceDelays.of(facts).base(device, node)).min().orElse(0);
    }
}
