package org.quorate.simulate.whatif;

import java.util.List;
import java.util.Optional;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.timeline.TimelineStep;

/// The fencing that follows some events, without the placement of resources.
///
/// @param clusterActs whether a partition remains that may fence
public record FencingPrediction(boolean clusterActs, List<Target> targets) {

    public FencingPrediction {
        targets = List.copyOf(targets);
    }

    /// @param steps timed from the start of this node's fencing
    public record Target(FencingOutcome fencing, List<TimelineStep> steps) {}

    public Optional<Target> of(String node) {
        return targets.stream().filter(target -> target.fencing().node().equals(node)).findFirst();
    }
}
