package org.quorate.simulate.whatif.timeline;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.fencing.availability.FenceAvailability.Attempt;
import org.quorate.analysis.fencing.availability.FencingTimes;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.fencing.FencingPlan.Duty;

/// The fence devices whose start fails while a transition fences their former node. The fencer runs one action on a device at a time,
/// so a fencing level waits for that start.
///
/// Source: measured with Pacemaker 2.1.5
///
/// @param until by device, the typical time at which its start has failed, in ms after the events
record BusyDevices(Map<String, Long> until) {

    /// @param duties those of one transition
    static BusyDevices of(Facts facts, FencingPlan plan, List<Duty> duties, When planned) {
        Set<String> lost = duties.stream().filter(Duty::isLost).map(duty -> duty.target().name()).collect(Collectors.toSet());
        Map<String, String> placement = plan.failures().condition().placement();
        Map<String, Long> until = new HashMap<>();
        for (Duty duty : duties) {
            for (Attempt attempt : duty.outlook().failed()) {
                attempt.devices().stream().filter(name -> lost.contains(placement.getOrDefault(name, "")))
                        .flatMap(name -> facts.fencing().device(name).stream())
                        .filter(device -> FenceAvailability.of(facts).isBroken(device, plan.failures().outage()))
                        .forEach(device -> until.put(device.name(), planned.typical() + FailingStarts.untilFailure(device, facts)));
            }
        }
        return new BusyDevices(until);
    }

    /// Returns how long some attempts wait in all, in ms.
    ///
    /// @param failures the duration of each attempt
    long delay(When turn, List<Attempt> attempts, List<FencingTimes.Failure> failures) {
        long time = turn.typical();
        long delay = 0;
        for (int index = 0; index < attempts.size(); index++) {
            long free = attempts.get(index).devices().stream().mapToLong(device -> until.getOrDefault(device, 0L)).max().orElse(0);
            delay += Math.max(0, free - time);
            time = Math.max(time, free) + failures.get(index).typical();
        }
        return delay;
    }
}
