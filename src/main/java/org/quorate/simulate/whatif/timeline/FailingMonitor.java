package org.quorate.simulate.whatif.timeline;

import java.util.ArrayList;
import java.util.List;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.FenceRetries;
import org.quorate.analysis.resources.Actions;
import org.quorate.simulate.whatif.placement.Course;
import org.quorate.simulate.whatif.placement.Turn;

/// The monitor of a fence device that keeps its node, but has lost its hardware. It fails at some time within its interval, and aborts
/// the transition. If the VM of a guest node is starting then, the guest's connection waits for the next transition.
///
/// Source: measured with Pacemaker 2.1.5
///
/// @param earliest the first time at which it can have failed, in ms after the events
record FailingMonitor(String device, long earliest, long latest) {

    static List<FailingMonitor> of(Facts facts, Course course) {
        List<FenceDevice> kept = course.fates().stream().filter(fate -> fate.turn() == Turn.KEPT)
                .flatMap(fate -> facts.fencing().device(fate.resource()).stream()).toList();
        List<FailingMonitor> monitors = new ArrayList<>();
        for (FenceDevice device : FailingStarts.newlyBroken(kept, facts, course)) {
            Actions.monitors(device.primitive()).findFirst().map(operation -> Monitor.of(facts.actions(), device.primitive(), operation))
                    .ifPresent(monitor -> monitors.add(of(facts, device, monitor)));
        }
        return monitors;
    }

    private static FailingMonitor of(Facts facts, FenceDevice device, Monitor monitor) {
        long duration = FenceRetries.of(device, "monitor", facts.fenceTimeouts().times(device).silence(), monitor.timeout()).millis();
        return new FailingMonitor(device.name(), duration, monitor.interval() + duration);
    }

    boolean canFailBetween(When begin, When end) {
        return earliest < end.typical() && begin.typical() < latest;
    }
}
