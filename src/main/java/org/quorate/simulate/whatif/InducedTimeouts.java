package org.quorate.simulate.whatif;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.quorate.analysis.Facts;
import org.quorate.analysis.operations.OperationTimes;
import org.quorate.analysis.operations.SlowOperations;
import org.quorate.analysis.values.TimedStep;
import org.quorate.model.Primitive;
import org.quorate.simulate.schedule.Action;
import org.quorate.simulate.schedule.Action.Task;
import org.quorate.simulate.schedule.FailureResponse;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.whatif.outage.TimedOut;
import org.quorate.simulate.whatif.outage.TimedOut.Retry;
import org.quorate.simulate.whatif.outage.TimedOut.Timing;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.timeline.Timeline;
import org.quorate.simulate.whatif.timeline.TimelineStep;
import org.quorate.simulate.whatif.timeline.TimelineStep.Ending;
import org.quorate.simulate.whatif.timeline.TimelineStep.Kind;

/// Finds the first operations of a planned recovery that time out. Those that would follow them are never performed.
final class InducedTimeouts {

    /// A resource that has failed on this many nodes is taken to fail on all others, without a simulation of each.
    private static final int MOST_NODES = 6;
    /// A higher `migration-threshold` is not reached before the administrator steps in.
    private static final int MOST_ATTEMPTS = 100;
    /// The scheduler runs after each failure.
    private static final long PLAN = Timeline.SECOND / 2;

    private final Facts facts;
    private final SlowOperations slow;
    private final SchedulingProblem problem;
    private final Outcome planned;
    private final List<TimedOut> earlier;

    private record Attempt(Fate fate, Primitive primitive, String action, String node, TimedStep step) {
    }

    private InducedTimeouts(Facts facts, Outcome planned, List<TimedOut> earlier) {
        this.facts = facts;
        this.planned = planned;
        this.earlier = earlier;
        slow = SlowOperations.of(facts);
        problem = planned.decision().problem();
    }

    /// @param earlier the timeouts that the plan already includes
    static List<TimedOut> in(Facts facts, Outcome planned, List<TimedOut> earlier) {
        return SlowOperations.of(facts).anyTimesOut() ? new InducedTimeouts(facts, planned, earlier).find() : List.of();
    }

    private List<TimedOut> find() {
        List<Attempt> failing = new ArrayList<>();
        for (Fate fate : planned.fates()) {
            add(fate, Task.DEMOTE, "demote", failing);
            add(fate, Task.MIGRATE, "migrate_to", failing);
            add(fate, Task.STOP, "stop", failing);
            add(fate, Task.START, "start", failing);
            add(fate, Task.START, "boot", failing);
            add(fate, Task.PROMOTE, "promote", failing);
        }
        List<Attempt> departures = failing.stream().filter(each -> TimedOut.isDeparture(each.action())).toList();
        List<Attempt> due = departures.isEmpty() ? failing : departures;
        List<Attempt> first = due.stream().filter(each -> due.stream().noneMatch(other -> precedes(other, each, due))).toList();
        List<TimedOut> found = new ArrayList<>();
        // In an ordering loop, each one waits for another.
        for (Attempt attempt : first.isEmpty() ? due : first) {
            if (departures.isEmpty()) {
                found.addAll(arrival(attempt));
            } else {
                found.add(departure(attempt));
            }
        }
        return found;
    }

    private void add(Fate fate, Task task, String action, List<Attempt> failing) {
        TimedStep step = slow.timingOut(fate.resource(), action).orElse(null);
        String node = (TimedOut.isDeparture(action) ? fate.from() : fate.to()).orElse(null);
        if (step == null || node == null || (fate.turn() == Turn.KEPT && task != Task.PROMOTE)) {
            return;
        }
        Primitive primitive = facts.topology().named(Primitive.class, fate.resource()).orElseThrow();
        Attempt attempt = new Attempt(fate, primitive, action, node, step);
        boolean isPlanned =
                planned.actions().containsKey(new Action(task, fate.resource(), task == Task.MIGRATE ? fate.to().orElse("") : node));
        boolean isKnown = earlier.stream()
                .anyMatch(each -> each.resource().equals(fate.resource()) && each.action().equals(action) && each.node().equals(node));
        if (isPlanned && !isKnown && !isOff(attempt) && response(attempt) != FailureResponse.IGNORED) {
            failing.add(attempt);
        }
    }

    /// The stop of a VM that has crashed takes no time, so the timeline has no step for it.
    private boolean isOff(Attempt attempt) {
        return attempt.action().equals("stop") && OperationTimes.isMachine(facts, attempt.primitive()) && attempt.fate().to().isPresent()
                && plannedStep(attempt).isEmpty();
    }

    /// Pacemaker restarts the VM of a guest node that does not connect, whatever the VM's own `on-fail`.
    private FailureResponse response(Attempt attempt) {
        return attempt.action().equals("boot") ? FailureResponse.RECOVERED : problem.response(attempt.fate().instance(), attempt.action());
    }

    /// @param all lists the attempts of one instance in their order
    private boolean precedes(Attempt one, Attempt other, List<Attempt> all) {
        if (one.primitive() == other.primitive()) {
            return one.fate() == other.fate() && all.indexOf(one) < all.indexOf(other);
        }
        Attempt base = TimedOut.isDeparture(one.action()) ? other : one;
        Attempt dependent = base == one ? other : one;
        return base.primitive().guestNode().orElse(base.primitive().name()).equals(dependent.node())
                || facts.startOrder().isBefore(base.primitive(), dependent.primitive());
    }

    private TimedOut departure(Attempt attempt) {
        long wait = planned.fenced().isEmpty() ? plannedStep(attempt).map(step -> step.begin() - planEnd()).orElse(0L) : 0;
        long after = earlier.stream().filter(each -> each.timing().precedesPlan()).mapToLong(each -> each.timing().end()).max().orElse(0);
        long begin = after + PLAN + Math.max(0, wait);
        long end = begin + attempt.step().timeout();
        return timedOut(attempt, Retry.ELSEWHERE, new Timing(true, 1, begin, end, end, 0));
    }

    /// Pacemaker stops an instance after a failed start or promotion. That stop can time out too.
    private List<TimedOut> arrival(Attempt attempt) {
        String instance = attempt.fate().instance();
        FailureResponse response = response(attempt);
        OptionalInt limit = problem.attempts(instance, attempt.action().equals("promote") ? "promote" : "start");
        boolean isEndless = response == FailureResponse.RECOVERED && limit.orElse(Integer.MAX_VALUE) > MOST_ATTEMPTS;
        List<TimedOut> tried = earlier.stream()
                .filter(each -> each.resource().equals(attempt.fate().resource()) && each.action().equals(attempt.action())).toList();
        Retry retry = switch (response) {
            case BLOCKED, STOPPED -> Retry.NEVER;
            case RECOVERED, STANDBY, FENCED, IGNORED -> isEndless ? Retry.FOR_EVER
                    : tried.size() + 1 >= MOST_NODES ? Retry.EVERYWHERE : Retry.ELSEWHERE;
        };
        boolean stops = response != FailureResponse.BLOCKED && response != FailureResponse.FENCED;
        Optional<Attempt> failingStop = slow.timingOut(attempt.fate().resource(), "stop").filter(_ -> stops)
                .map(step -> new Attempt(attempt.fate(), attempt.primitive(), "stop", attempt.node(), step))
                .filter(stop -> response(stop) != FailureResponse.IGNORED);
        int attempts = response == FailureResponse.RECOVERED && !isEndless && failingStop.isEmpty() ? limit.orElseThrow() : 1;
        long cleanup = stops && failingStop.isEmpty() ? OperationTimes.of(facts, attempt.primitive(), "stop") : 0;
        Timing timing = timing(attempt, tried, response == FailureResponse.FENCED || failingStop.isPresent(), attempts, cleanup);
        if (failingStop.isEmpty()) {
            return List.of(timedOut(attempt, retry, timing));
        }
        long end = timing.end() + PLAN + failingStop.get().step().timeout();
        return List.of(timedOut(attempt, isEndless ? Retry.ELSEWHERE : retry, timing),
                timedOut(failingStop.get(), Retry.ELSEWHERE, new Timing(true, 1, timing.end() + PLAN, end, end, 0)));
    }

    private Timing timing(Attempt attempt, List<TimedOut> tried, boolean precedesPlan, int attempts, long cleanup) {
        long timeout = attempt.step().timeout();
        long restart = attempt.action().equals("start") ? 0 : OperationTimes.of(facts, attempt.primitive(), "start");
        long length = attempts * timeout + (attempts - 1) * (PLAN + cleanup + restart);
        Optional<TimelineStep> step = plannedStep(attempt).filter(_ -> !precedesPlan);
        long begin = step.map(each -> each.typical() - timeout).orElse(precedesPlan ? PLAN : planEnd());
        long latest = step.map(each -> each.bound() - timeout).orElse(begin);
        for (TimedOut before : precedesPlan ? earlier : tried) {
            if (before.timing().precedesPlan() == precedesPlan) {
                long pause = PLAN + before.timing().cleanup() + (attempt.action().equals("boot") ? restart : 0);
                begin = Math.max(begin, before.timing().end() + pause);
                latest = Math.max(latest, before.timing().latest() + pause);
            }
        }
        return new Timing(precedesPlan, attempts, begin, begin + length, Math.max(begin, latest) + length, cleanup);
    }

    private TimedOut timedOut(Attempt attempt, Retry retry, Timing timing) {
        return new TimedOut(attempt.fate().instance(), attempt.action(), attempt.node(), attempt.step(), response(attempt), retry, timing);
    }

    private long planEnd() {
        return planned.timeline().stream().filter(step -> step.kind() == Kind.PLAN).mapToLong(TimelineStep::typical).findFirst().orElse(0);
    }

    /// A demotion precedes the stop of its instance, and a start its promotion.
    private Optional<TimelineStep> plannedStep(Attempt attempt) {
        List<Kind> kinds = switch (attempt.action()) {
            case "stop", "demote" -> List.of(Kind.STOP);
            case "boot" -> List.of(Kind.CONNECTION);
            default -> facts.isRemoteConnection(attempt.primitive()) ? List.of(Kind.CONNECTION) : List.of(Kind.SERVICES, Kind.MACHINES);
        };
        List<TimelineStep> own = planned.timeline().stream().filter(step -> kinds.contains(step.kind()) && step.ending() == Ending.DONE
                && step.elements().contains(attempt.primitive().id())).toList();
        boolean isLast = attempt.action().equals("stop") || attempt.action().equals("promote");
        return (isLast ? own.reversed() : own).stream().findFirst();
    }
}
