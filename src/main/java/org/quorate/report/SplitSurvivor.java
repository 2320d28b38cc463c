package org.quorate.report;

import java.util.List;
import org.quorate.analysis.Durations;
import org.quorate.analysis.Facts;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.text.Count;
import org.quorate.text.Ranges;

/// Describes the end of a split in which the partitions fence each other.
record SplitSurvivor(Facts facts, Outcome split) {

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
