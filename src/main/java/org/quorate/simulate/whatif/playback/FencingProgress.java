package org.quorate.simulate.whatif.playback;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.fencing.availability.FencingTimes;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.timeline.TimelineStep;

/// The attempts to fence one node up to a what-if step. Each attempt is given by its devices.
///
/// @param current the attempt that is running or has succeeded
public record FencingProgress(List<List<String>> failed, Optional<List<String>> current) {

    public static FencingProgress of(Snapshot step, Snapshot.Target target) {
        return step.observedAttempts(target).orElseGet(() -> predicted(step, target));
    }

    private static FencingProgress predicted(Snapshot step, Snapshot.Target target) {
        FencingOutcome fencing = target.fencing();
        List<FencingTimes.Failure> failures = new FencingTimes(step.facts()).failures(fencing.attempts(), fencing.node());
        long time = step.outcome().timeline().stream()
                .filter(each -> each.kind() == TimelineStep.Kind.FENCING && each.elements().contains(fencing.element()))
                .mapToLong(TimelineStep::begin).min().orElse(0);
        if (step.millis() < time) {
            return new FencingProgress(List.of(), Optional.empty());
        }
        List<List<String>> failed = new ArrayList<>();
        for (FenceAvailability.Attempt attempt : fencing.attempts()) {
            time += failures.get(failed.size()).typical();
            if (step.millis() < Math.min(time, target.at())) {
                return new FencingProgress(List.copyOf(failed), Optional.of(attempt.devices()));
            }
            failed.add(attempt.devices());
        }
        return new FencingProgress(List.copyOf(failed), Optional.of(fencing.devices()).filter(_ -> fencing.possible()));
    }
}
