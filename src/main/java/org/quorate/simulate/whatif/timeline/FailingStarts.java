package org.quorate.simulate.whatif.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.FenceRetries;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.fencing.availability.FencePaths;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Outage;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.placement.Course;
import org.quorate.simulate.whatif.placement.Turn;

/// The starts of fence devices that have lost both their node and their hardware. Each transition tries the next node, and is aborted when
/// that start fails.
///
/// Source: observed with Pacemaker 2.1.5
record FailingStarts(List<Start> starts) {

    /// @param millis until a start fails
    /// @param nodes  the number of nodes that have not tried yet
    record Start(String device, long millis, long nodes) {}

    static FailingStarts of(Facts facts, Course course) {
        List<FenceDevice> moved = course.fates().stream().filter(fate -> fate.turn() == Turn.MOVED)
                .flatMap(fate -> facts.fencing().device(fate.resource()).stream()).toList();
        return new FailingStarts(newlyBroken(moved, facts, course).stream().map(device -> new Start(device.name(),
                untilFailure(device, facts),
                FencePaths.of(facts).executors(device).stream().map(Node::name).filter(node -> isAvailable(node, course)).count()))
                .toList());
    }

    /// The start of a fence device runs its monitor.
    static long untilFailure(FenceDevice device, Facts facts) {
        long timeout = facts.actions().timeout(device.primitive(), "start").orElseGet(() -> facts.fenceTimeouts().ofAll().millis());
        return FenceRetries.of(device, "monitor", facts.fenceTimeouts().times(device).silence(), timeout).millis();
    }

    /// A device whose hardware failed in an earlier step has been tried on all nodes.
    static List<FenceDevice> newlyBroken(List<FenceDevice> devices, Facts facts, Course course) {
        List<FenceDevice> broken = new ArrayList<>(devices);
        broken.removeIf(device -> !FenceAvailability.of(facts).isBroken(device, course.plan().failures().outage()));
        List<Part> earlier = course.before().failed().stream().filter(part -> !course.events().contains(new Event.Fail(part))
                && !course.events().contains(new Event.Crash(part, Optional.empty()))).toList();
        if (!earlier.isEmpty()) {
            Outage before = FaultTree.of(facts).outage(earlier);
            broken.removeIf(device -> FenceAvailability.of(facts).isBroken(device, before));
        }
        return broken;
    }

    private static boolean isAvailable(String node, Course course) {
        return course.before().up().contains(node) && course.isAlive(node) && !course.before().standby().contains(node);
    }

    /// Returns the starts that remain after a transition has tried each device once.
    FailingStarts afterAttempt() {
        return new FailingStarts(starts.stream().filter(each -> each.nodes() > 1)
                .map(each -> new Start(each.device(), each.millis(), each.nodes() - 1)).toList());
    }
}
