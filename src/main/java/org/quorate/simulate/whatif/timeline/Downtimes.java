package org.quorate.simulate.whatif.timeline;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.placement.Course;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.reach.Availability;
import org.quorate.simulate.whatif.reach.Unavailable;
import org.quorate.simulate.whatif.state.Situation;
import org.quorate.simulate.whatif.timeline.RecoveryAction.Deed;

/// Computes the downtime of each instance from the actions that recover it.
///
/// An instance that fails, or whose node fails, is down from the moment of the events. A healthy instance is down from the moment when
/// the cluster stops it. A promoted role is down from the failure or demotion of one instance to the promotion of the next.
/// The downtime ends when clients are served again ([ClientWaits]).
final class Downtimes {

    private final ClientWaits clients;
    private final RecoveryOrder order;
    private final Course course;
    private final TimeoutSteps timeouts;
    /// The instances that lose their storage or clients with the events.
    private final Set<String> cutOff;

    private Downtimes(Facts facts, RecoveryOrder order, Course course, TimeoutSteps timeouts, Set<String> cutOff) {
        this.timeouts = timeouts;
        clients = new ClientWaits(facts, order, course);
        this.cutOff = cutOff;
        this.order = order;
        this.course = course;
    }

    /// @return by instance; an instance that was stopped before, or that migrates live, has no entry
    static Map<String, Downtime> of(Facts facts, RecoveryOrder order, Course course, TimeoutSteps timeouts) {
        List<RecoveryAction> actions = order.actions();
        if (actions.isEmpty()) {
            return Map.of();
        }
        Downtimes times = new Downtimes(facts, order, course, timeouts,
                Availability.after(facts, course.before()).stream().map(Unavailable::instance).collect(Collectors.toSet()));
        Map<String, Downtime> all = new HashMap<>();
        for (List<RecoveryAction> ofResource : actions.stream().collect(Collectors.groupingBy(each -> each.fate().resource())).values()) {
            ofResource.forEach(end -> times.downSince(end, ofResource)
                    .ifPresent(since -> all.merge(end.fate().instance(), times.between(since, end), Downtime::max)));
        }
        return all;
    }

    /// After a cold start, everything is down from the beginning.
    private OptionalLong downSince(RecoveryAction end, List<RecoveryAction> ofResource) {
        return Event.ColdStart.isAmong(course.events()) ? OptionalLong.of(0) : causes(end, ofResource).mapToLong(this::downSince).min();
    }

    /// Returns the actions that begin the interruption which the given action ends.
    private static Stream<RecoveryAction> causes(RecoveryAction end, List<RecoveryAction> ofResource) {
        return switch (end.deed()) {
            case START -> ofResource.stream()
                    .filter(each -> each.deed() == Deed.STOP && each.fate().instance().equals(end.fate().instance()));
            case PROMOTE -> ofResource.stream().filter(each -> each.deed() == Deed.DEMOTE);
            case DEMOTE, STOP, MIGRATE, BOOT -> Stream.empty();
        };
    }

    private long downSince(RecoveryAction stop) {
        Situation situation = course.plan().situation();
        String instance = stop.fate().instance();
        boolean hasFailed = stop.isImplied() || cutOff.contains(instance) || situation.failing().contains(instance)
                || stop.fate().turn() == Turn.LOST && situation.banned().contains(instance);
        return hasFailed ? timeouts.failsAt(stop.fate()) : order.begin(stop).typical();
    }

    private Downtime between(long since, RecoveryAction end) {
        When serving = clients.end(end);
        return new Downtime(serving.typical() - since, serving.bound() - since, order.awaitsUnmeasuredDatabase(end),
                serving.typical() - order.end(end).typical());
    }
}
