package org.quorate.report;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.values.Durations;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.text.Count;
import org.quorate.text.Ranges;

/// Describes the end of a split in which the partitions fence each other.
record SplitSurvivor(Facts facts, Outcome split) {

    /// Empty unless the cluster has two nodes that would fence each other.
    static Optional<SplitSurvivor> ofPair(Review review) {
        List<Node> nodes = review.facts().nodes().clusterNodes();
        if (nodes.size() != 2 || !review.facts().votes().twoNode() || review.fresh().refusal().isPresent()) {
            return Optional.empty();
        }
        Outcome split = review.fresh().next(review.fresh().running(),
                List.of(new Event.Split(nodes.stream().map(node -> Set.of(node.name())).toList())));
        return Optional.of(new SplitSurvivor(review.fresh().facts(), split)).filter(survivor -> survivor.fenced().size() == 1);
    }

    List<String> fenced() {
        return split.fenced().stream().filter(FencingOutcome::possible).map(FencingOutcome::node).toList();
    }

    /// Whether no delay separates the attempts, so that all partitions may be fenced.
    boolean isSimultaneous() {
        return split.warnings().stream().anyMatch(Warning.FencingRace.class::isInstance);
    }

    String sentence() {
        if (isSimultaneous()) {
            boolean isPair = facts.nodes().clusterNodes().size() == 2;
            return "The survivor is unpredictable, and %s nodes may be fenced.".formatted(isPair ? "both" : "all");
        }
        if (split.warnings().stream().anyMatch(Warning.RandomRace.class::isInstance)) {
            return "The survivor is unpredictable.";
        }
        if (facts.topology().cluster().property("priority-fencing-delay").flatMap(Durations::millis).orElse(0L) > 0) {
            return "priority-fencing-delay favours the node whose resources have the higher priority.";
        }
        return "Because of the fencing delay, %s %s the services.".formatted(Ranges.of(fenced()),
                Count.form(fenced().size(), "is fenced, even if it runs", "are fenced, even if they run"));
    }
}
