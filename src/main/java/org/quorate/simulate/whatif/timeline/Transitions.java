package org.quorate.simulate.whatif.timeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.values.Durations;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.CibBoolean;
import org.quorate.model.Cluster;
import org.quorate.simulate.whatif.event.Prose;
import org.quorate.simulate.whatif.fencing.FencingPlan.Duty;
import org.quorate.simulate.whatif.placement.Course;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.timeline.LateRemotes.Late;
import org.quorate.simulate.whatif.timeline.RecoveryAction.Awaits;
import org.quorate.simulate.whatif.timeline.RecoveryAction.Deed;
import org.quorate.text.Names;

/// Divides a recovery into transitions. A node that connects, a new promotion score or a failed operation aborts the transition. The DC
/// then begins no further action until the running ones finish. The next transition fences the nodes that were found lost meanwhile.
///
/// Source: lib/pacemaker/pcmk_graph_consumer.c (`should_fire_synapse`), daemons/controld/controld_callbacks.c (`peer_update_callback`)
public final class Transitions {

    /// The time to connect to a guest that has booted.
    private static final long CONNECT = 2 * Timeline.SECOND;
    /// The begin of actions that no transition contains yet.
    private static final When UNSCHEDULED = new When(Long.MAX_VALUE / 2, Long.MAX_VALUE / 2);

    private final Facts facts;
    private final Course course;
    private final FencingSteps fencing;
    private final RecoveryOrder order;
    private final List<RecoveryAction> pending;
    private final List<TimelineStep> steps = new ArrayList<>();
    private final Set<String> postponed = new HashSet<>();
    private final Set<Awaits> fencingWaits = EnumSet.noneOf(Awaits.class);
    private final ReconnectionAttempts attempts;
    private final ReconnectionWaits waits;
    private LateRemotes unnoticed;
    private FailingStarts devices;
    /// Only the first of these monitors that fails is counted.
    private final Lazy<List<FailingMonitor>> monitors;
    /// The guest nodes whose connection that failure has left to a later transition.
    private final Set<String> unconnected = new HashSet<>();

    /// The times from which the actions of one transition can begin.
    private record Transition(When planned, When connecting, When fenced) {
    }

    /// @param hitsGuests whether it comes between the start of a VM and that of its connection
    private record Abort(When time, String cause, boolean hitsGuests) {

        Abort(When time, String cause) {
            this(time, cause, false);
        }
    }

    /// @param steps     the steps other than those of the recovery actions
    /// @param postponed the instances that are stopped when a transition is aborted, and start in a later one
    /// @param fencingWaits the kinds of wait that end with a fencing
    record Result(List<TimelineStep> steps, Set<String> postponed, Set<Awaits> fencingWaits) {
    }

    Transitions(Facts facts, Course course, FencingSteps fencing, RecoveryOrder order, LateRemotes late, ReconnectionWaits waits) {
        this.facts = facts;
        this.course = course;
        this.fencing = fencing;
        this.order = order;
        pending = new ArrayList<>(order.actions());
        unnoticed = late;
        attempts = new ReconnectionAttempts(facts, course);
        this.waits = waits;
        devices = FailingStarts.of(facts, course);
        monitors = new Lazy<>(() -> FailingMonitor.of(facts, course));
    }

    /// Returns how long the DC waits after an event or an aborted transition before it runs the scheduler, in ms.
    ///
    /// Source: daemons/controld/controld_te_utils.c (`abort_transition_graph`), controld_te_actions.c (`notify_crmd`)
    static long delay(Facts facts) {
        Cluster cluster = facts.topology().cluster();
        return cluster.property("transition-delay").or(() -> cluster.property("crmd-transition-delay")).flatMap(Durations::millis)
                .filter(millis -> millis > 0).orElse(0L);
    }

    /// Runs all transitions, and schedules each action of the order.
    Result run(When planned) {
        attempts.atStart(planned);
        Transition current = begin(planned, duty -> !unnoticed.isAbout(duty), fate -> !unnoticed.isAbout(fate));
        for (Optional<Abort> abort = abort(current); abort.isPresent(); abort = abort(current)) {
            current = next(current, abort.get());
        }
        steps.addAll(attempts.steps());
        steps.addAll(waits.steps());
        return new Result(steps, postponed, fencingWaits);
    }

    /// The predicates select the duties and fates that are new in this transition.
    private Transition begin(When planned, Predicate<Duty> isDue, Predicate<Fate> isNew) {
        List<Duty> duties = course.plan().duties().stream().filter(isDue).toList();
        List<Fate> fates = course.fates().stream().filter(isNew).toList();
        Phase fenced = fencing.after(planned, course.plan(), duties);
        steps.addAll(new LossSteps(facts).at(planned, course, fates).steps());
        steps.addAll(fenced.steps());
        Transition transition = new Transition(planned, delaysConnections(duties) ? fenced.end() : planned, fenced.end());
        if (!duties.isEmpty()) {
            fencingWaits.addAll(delaysConnections(duties) ? Set.of(Awaits.FENCING, Awaits.REMOTE_FENCING) : Set.of(Awaits.FENCING));
        }
        attempts.afterFencing(duties.stream().filter(Duty::isPossible).map(duty -> duty.target().name()).toList(), planned, fenced.end());
        waits.fenced(duties, planned);
        order.schedule(pending, action -> unnoticed.holdsUp(action) ? UNSCHEDULED : earliest(action, transition));
        return transition;
    }

    private When earliest(RecoveryAction action, Transition transition) {
        When scheduled = switch (action.awaits()) {
            case NOTHING -> unconnected.contains(action.name()) ? bootEndingAfter(transition.connecting(), action) : When.EVENTS;
            case PLAN -> transition.planned();
            case REMOTE_FENCING -> transition.connecting();
            case FENCING -> transition.fenced();
        };
        return waits.earliest(action, attempts.earliest(action, scheduled));
    }

    /// The guest boots while its connection waits.
    private static When bootEndingAfter(When connecting, RecoveryAction boot) {
        return new When(Math.max(0, connecting.typical() + CONNECT - boot.typical()), connecting.bound());
    }

    /// A connection is never probed on remote and guest nodes, so its start waits for their fencing. A guest is fenced with its host.
    ///
    /// Source: lib/pacemaker/pcmk_sched_fencing.c (`order_start_vs_fencing`)
    private boolean delaysConnections(List<Duty> duties) {
        List<Duty> possible = duties.stream().filter(Duty::isPossible).toList();
        return facts.topology().cluster().property("symmetric-cluster").filter(CibBoolean::isFalse).isEmpty()
                && possible.stream().map(Duty::target).anyMatch(node -> !node.isClusterNode() || course.hostsGuest(node.name()));
    }

    private Optional<Abort> abort(Transition transition) {
        return Stream.of(pending.stream().flatMap(action -> cause(action).map(cause -> new Abort(order.end(action), cause)).stream()),
                unnoticed.remotes().stream()
                        .map(late -> new Abort(detection(late, transition).end(), "the connection to " + late.name() + " failed")),
                failedStarts(transition), failedAttempt(transition).stream(), failedMonitor().stream()).flatMap(aborts -> aborts)
                .min(Comparator.comparingLong(abort -> abort.time().typical()));
    }

    /// Only the first failed attempt to reconnect counts, and only if an action has not begun by then.
    private Optional<Abort> failedAttempt(Transition transition) {
        return attempts.firstFailure(transition.planned())
                .filter(time -> pending.stream().filter(action -> !unnoticed.isAbout(action.fate()))
                        .anyMatch(action -> order.begin(action).typical() >= time.typical()))
                .map(time -> new Abort(time, "an attempt to reconnect to a remote node failed"));
    }

    /// The abort delays a guest node only if the DC must then wait for an attempt to connect to a lost remote node.
    private Optional<Abort> failedMonitor() {
        if (!unconnected.isEmpty() || unnoticed.reconnected().isEmpty()) {
            return Optional.empty();
        }
        for (RecoveryAction start : pending) {
            if (start.deed() != Deed.START || start.primitive().guestNode().isEmpty()) {
                continue;
            }
            When end = order.end(start);
            for (FailingMonitor monitor : monitors.get()) {
                if (monitor.canFailBetween(order.begin(start), end)) {
                    return Optional.of(new Abort(end, "the monitor of " + monitor.device() + " failed", true));
                }
            }
        }
        return Optional.empty();
    }

    /// Fence devices start at the same time as connections.
    private Stream<Abort> failedStarts(Transition transition) {
        return devices.starts().stream()
                .map(each -> new Abort(transition.connecting().plus(each.millis(), each.millis()), each.device() + " failed to start"));
    }

    private Optional<String> cause(RecoveryAction action) {
        if (action.deed() == Deed.BOOT) {
            return Optional.of(action.name() + " connected");
        }
        boolean setsScore = action.deed() == Deed.PROMOTE
                || (action.deed() == Deed.START && !action.isOfContainer()
                        && course.before().running().problem().isPromotable(action.fate().instance()));
        return setsScore ? Optional.of(action.fate().resource() + " set a promotion score") : Optional.empty();
    }

    private TimelineStep detection(Late late, Transition transition) {
        return unnoticed.detection(late, transition.planned(), transition.connecting());
    }

    private Transition next(Transition aborted, Abort abort) {
        Predicate<RecoveryAction> hasBegun = action -> order.begin(action).typical() < abort.time().typical();
        Predicate<Late> isConnecting = late -> unnoticed.isFoundByAttempt(late.name())
                && aborted.connecting().typical() < abort.time().typical();
        When actionsEnd = Stream.concat(pending.stream().filter(hasBegun).map(order::end),
                unnoticed.remotes().stream().filter(isConnecting).map(late -> detection(late, aborted).end()))
                .reduce(When.later(abort.time(), aborted.fenced()), When::later);
        When devicesEnd = aborted.connecting().typical() <= abort.time().typical() ? awaitDevices(aborted, actionsEnd) : actionsEnd;
        When idle = attempts.awaitRunning(abort.time(), devicesEnd, pending.stream().filter(hasBegun.negate()).toList());
        When finished = idle.plus(delay(facts), delay(facts));
        pending.removeIf(hasBegun);
        if (abort.hitsGuests()) {
            pending.stream().filter(action -> action.awaits() == Awaits.NOTHING).map(RecoveryAction::name).forEach(unconnected::add);
        }
        notePostponed();
        noteWait(abort, finished);

        LateRemotes noticed = unnoticed.only(late -> detection(late, aborted).typical() <= finished.typical());
        List<TimelineStep> detections = noticed.remotes().stream().map(late -> detection(late, aborted)).toList();
        steps.addAll(detections);
        unnoticed = unnoticed.only(late -> !noticed.has(late.name()));
        return begin(detections.stream().map(TimelineStep::end).reduce(finished, When::later), noticed::isAbout, noticed::isAbout);
    }

    private When awaitDevices(Transition aborted, When earliest) {
        When end = failedStarts(aborted).map(Abort::time).reduce(earliest, When::later);
        devices = devices.afterAttempt();
        return end;
    }

    private void notePostponed() {
        Set<String> running = new HashSet<>(pendingInstances(Deed.STOP).toList());
        pendingInstances(Deed.START).filter(instance -> !running.contains(instance)).forEach(postponed::add);
    }

    private Stream<String> pendingInstances(Deed deed) {
        return pending.stream().filter(action -> action.deed() == deed).map(action -> action.fate().instance());
    }

    /// Adds a step for an abort that delays an action.
    private void noteWait(Abort abort, When finished) {
        List<String> delayed = pending.stream().filter(action -> !action.isImplied() && action.awaits() != Awaits.NOTHING
                && order.begin(action).typical() < finished.typical()).map(action -> action.fate().instance()).distinct().toList();
        if (!delayed.isEmpty()) {
            String text = "The transition was aborted because %s. After the running actions, the DC schedules %s again."
                    .formatted(abort.cause(), Names.listed(delayed, Prose.MOST));
            steps.add(new TimelineStep(TimelineStep.Kind.PLAN, Lane.MEMBERSHIP, TimelineStep.Ending.DONE, abort.time().typical(),
                    finished.typical(), finished.bound(), "transition aborted", text, List.of(),
                    "the longest running action" + (delay(facts) > 0 ? ", then transition-delay " + Durations.seconds(delay(facts)) : "")));
        }
    }
}
