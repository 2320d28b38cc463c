package org.quorate.simulate.whatif.timeline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.schedule.Scheduler;
import org.quorate.simulate.whatif.placement.Course;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.FateReason;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.timeline.RecoveryAction.Deed;

/// Adds the second restart of a requested move that does not last. pcs clears the move when the cluster is stable, and the resources
/// then return.
final class ReturnAfterMove {

    private final Facts facts;
    private final Course back;
    private final RecoveryOrder outward;
    private final RecoveryOrder order;

    /// @param outward the scheduled actions of [#outward(Course)]
    ReturnAfterMove(Facts facts, Course course, RecoveryOrder outward) {
        this.facts = facts;
        this.outward = outward;
        back = course.withFates(returning(course));
        order = new RecoverySteps(facts).actions(back);
        When stable = outward.actions().stream().map(outward::end).reduce(When.EVENTS, When::later);
        When planned = stable.plus(Transitions.delay(facts), Transitions.delay(facts));
        order.schedule(order.actions(), _ -> planned);
    }

    static boolean isIn(Course course) {
        return course.fates().stream().anyMatch(fate -> visited(fate).isPresent());
    }

    /// Returns the course until the move is cleared.
    static Course outward(Course course) {
        return course.withFates(course.fates().stream()
                .map(fate -> visited(fate).map(node -> moved(fate, fate.from(), Optional.of(node))).orElse(fate)).toList());
    }

    /// A resource that is ordered after a returning one restarts again too.
    private static List<Fate> returning(Course course) {
        Assignment plan = Scheduler.assign(course.decision().problem(), course.decision().placedIn());
        List<Fate> fates = new ArrayList<>();
        for (Fate fate : course.fates()) {
            if (visited(fate).isPresent()) {
                fates.add(moved(fate, visited(fate), fate.to()));
            } else if (fate.turn() == Turn.RESTARTED && Optional.ofNullable(plan.place(fate.instance())).filter(Placed::starts)
                    .isPresent()) {
                fates.add(fate);
            }
        }
        return fates;
    }

    private static Optional<String> visited(Fate fate) {
        return fate.reason().orElse(null) instanceof FateReason.MovedBack(String node) ? Optional.of(node) : Optional.empty();
    }

    private static Fate moved(Fate fate, Optional<String> from, Optional<String> to) {
        return new Fate(fate.instance(), from, to, Turn.MOVED, fate.reason(), fate.role(), fate.replica());
    }

    List<TimelineStep> steps() {
        List<TimelineStep> steps = new ArrayList<>(new RecoverySteps(facts).steps(order, back));
        steps.addAll(ClientSteps.after(facts, order));
        return steps;
    }

    /// Returns the sums of both interruptions, by instance.
    Map<String, Downtime> addedTo(Map<String, Downtime> first, TimeoutSteps timeouts) {
        Map<String, Downtime> sums = new HashMap<>(first);
        Downtimes.of(facts, order, back, timeouts).forEach((instance, second) -> sums.merge(instance, second,
                (earlier, later) -> earlier.followedBy(later, runningTime(instance))));
        return sums;
    }

    /// Returns how long an instance runs between the two restarts, in ms.
    private long runningTime(String instance) {
        long started = outward.actions().stream().filter(action -> action.fate().instance().equals(instance) && action.deed() == Deed.START)
                .mapToLong(action -> outward.end(action).typical()).max().orElse(0);
        return order.actions().stream().filter(action -> action.fate().instance().equals(instance))
                .mapToLong(action -> order.begin(action).typical() - started).min().orElse(0);
    }
}
