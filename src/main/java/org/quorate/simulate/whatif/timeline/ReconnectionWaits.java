package org.quorate.simulate.whatif.timeline;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.Reconnection;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.values.Durations;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.schedule.RecheckInterval;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.Prose;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.placement.AbsentRemote;
import org.quorate.simulate.whatif.placement.Course;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.state.FailedConnect;
import org.quorate.simulate.whatif.timeline.RecoveryAction.Deed;
import org.quorate.text.Names;

/// Delays the connection to a remote node that answers again: until its failure expires, or until another cluster node has given up.
/// Without fencing, also delays the resources of a lost remote node until the scheduler runs again.
final class ReconnectionWaits {

    /// @param text a sentence with a placeholder for the names
    private record Wait(When begin, When end, String text, String origin) {
    }

    private final Facts facts;
    private final Course course;
    private final Map<String, Wait> waits = new LinkedHashMap<>();
    /// By unfenced remote node, the wait of its resources.
    private final Map<String, Wait> rechecks = new LinkedHashMap<>();
    /// By unfenced remote node, the attempts to reconnect that precede that wait.
    private final Map<String, Wait> attempts = new LinkedHashMap<>();
    /// By remote node, when the cluster has found it lost.
    private final Map<String, When> lost = new HashMap<>();
    private final Map<String, FencingPlan.Cause> causes = new HashMap<>();
    /// By remote node, how much later it is connected because of its wait.
    private final Map<String, Long> delays = new HashMap<>();

    ReconnectionWaits(Facts facts, Course course) {
        this.facts = facts;
        this.course = course;
    }

    void fenced(List<FencingPlan.Duty> duties, When planned) {
        for (FencingPlan.Duty duty : duties) {
            lost.put(duty.target().name(), planned);
            causes.put(duty.target().name(), duty.cause());
        }
    }

    /// Returns when an action can begin that would otherwise begin at a time.
    When earliest(RecoveryAction action, When otherwise) {
        Reconnection reconnection = facts.isRemoteConnection(action.primitive())
                ? Reconnection.of(facts, action.name()).orElse(null) : null;
        if (reconnection == null) {
            return afterRecheck(action, otherwise);
        }
        Wait wait = waits.get(action.name());
        if (wait == null) {
            wait = afterLoss(reconnection).or(() -> afterFailedStart(reconnection, otherwise))
                    .or(() -> afterReturn(reconnection, action.fate(), otherwise)).orElse(null);
        }
        // A host boots during the wait.
        long overlap = action.deed() == Deed.BOOT ? action.typical() : 0;
        if (wait == null || wait.end.typical() - overlap <= otherwise.typical()) {
            return otherwise;
        }
        When begin = When.later(otherwise, new When(wait.end.typical() - overlap, wait.end.bound() - overlap));
        waits.put(action.name(), wait);
        delays.putIfAbsent(action.name(), begin.typical() - otherwise.typical());
        return begin;
    }

    /// The first transition cannot stop a resource on an unfenced remote node, and the end of that transition causes no further one.
    ///
    /// Source: observed with Pacemaker 2.1.5
    private When afterRecheck(RecoveryAction action, When otherwise) {
        String node = action.fate().from().orElse("");
        boolean isUnfenced = course.plan().unfenced().stream().anyMatch(lost -> lost.kind() == Node.Kind.REMOTE && lost.name().equals(
                node));
        if (!isUnfenced || action.deed() != Deed.START) {
            return otherwise;
        }
        long configured = RecheckInterval.millis(facts.topology().cluster());
        long interval = configured > 0 ? configured : RecheckInterval.DEFAULT_MILLIS;
        String origin = (configured > 0 ? "%s %s" : "%s is disabled; assuming %s").formatted(RecheckInterval.PROPERTY, Durations.seconds(
                interval));
        if (!rechecks.containsKey(node)) {
            Optional<Wait> round = failingAttempts(node, otherwise, interval);
            round.ifPresent(wait -> attempts.put(node, wait));
            When idle = round.map(Wait::end).orElse(otherwise);
            rechecks.put(node, new Wait(idle, idle.plus(interval, interval),
                    "Pacemaker runs the scheduler again, and treats the resources of %s as stopped.", origin));
        }
        return When.later(otherwise, rechecks.get(node).end);
    }

    /// Each failed attempt to reconnect restarts the recheck timer. Attempts that begin after the recheck delay nothing.
    private Optional<Wait> failingAttempts(String node, When noticed, long recheck) {
        AbsentRemote remote = AbsentRemote.in(facts, course).stream().filter(each -> each.name().equals(node)).findFirst().orElse(null);
        if (remote == null) {
            return Optional.empty();
        }
        String origin = "start timeout %s of the connection resource on each cluster node"
                .formatted(Durations.seconds(remote.reconnection().startTimeout()));
        return remote.reconnection().firstWait().filter(millis -> millis < recheck).map(millis -> noticed.plus(millis, millis))
                .map(begin -> new Wait(begin, begin.plus(remote.round(), remote.round()), "All attempts to reconnect to %s have failed.",
                        origin));
    }

    private Optional<Wait> afterLoss(Reconnection reconnection) {
        When noticed = lost.get(reconnection.name());
        if (noticed == null || causes.get(reconnection.name()) != FencingPlan.Cause.APART
                || LateRemotes.isHeldByTheLost(reconnection.name(), course)) {
            return Optional.empty();
        }
        return reconnection.firstWait().filter(millis -> millis > 0).map(millis -> new Wait(noticed, noticed.plus(millis, millis),
                "The failure of the connection to %s expires.", expiry(reconnection)));
    }

    /// After a failed migration, Pacemaker first starts the connection on the same target.
    private Optional<Wait> afterFailedStart(Reconnection reconnection, When begin) {
        FailedConnect failure = course.before().paths().failedConnects().get(reconnection.name());
        if (failure == null || failure.kind() == FailedConnect.Kind.TAKEOVER) {
            return Optional.empty();
        }
        long timeout = reconnection.startTimeout();
        return Optional.of(new Wait(begin, begin.plus(timeout, timeout),
                "The attempt to connect to %s from " + failure.node().replace("%", "%%") + " times out.",
                "start timeout %s of the connection resource".formatted(Durations.seconds(timeout))));
    }

    /// A node that returns is found by the next round of attempts. A cleanup, or a cluster node that joins, causes an attempt at once.
    private Optional<Wait> afterReturn(Reconnection reconnection, Fate fate, When begin) {
        boolean isRepaired =
                course.events().stream().anyMatch(event -> event instanceof Event.Return || event instanceof Event.Reachability);
        boolean isCleanedUp = course.events().contains(new Event.Return(Part.of(reconnection.connection().id())));
        if (fate.turn() != Turn.STARTED || !isRepaired || isCleanedUp || !course.hadQuorum() || !course.joined().isEmpty()) {
            return Optional.empty();
        }
        long pause = reconnection.pause((int) reconnection.holders().stream().filter(course.before().up()::contains).count());
        return Optional.of(new Wait(begin, begin.plus(pause / 2, pause), "Pacemaker tries again to connect to %s.",
                "half of the %s pause between attempts; %s".formatted(Durations.seconds(pause), expiry(reconnection))));
    }

    private static String expiry(Reconnection reconnection) {
        return (reconnection.interval() > 0 ? Reconnection.INTERVAL : "failure-timeout") + " " + Durations.seconds(reconnection.expiry());
    }

    List<TimelineStep> steps() {
        return Stream.of(steps(waits, "wait to reconnect"), steps(attempts, "attempts fail"), steps(rechecks, "wait for the scheduler"))
                .flatMap(steps -> steps).toList();
    }

    private static Stream<TimelineStep> steps(Map<String, Wait> waits, String label) {
        Map<Wait, List<String>> alike =
                waits.keySet().stream().collect(Collectors.groupingBy(waits::get, LinkedHashMap::new, Collectors.toList()));
        return alike.entrySet().stream().map(entry -> step(entry.getKey(), entry.getValue(), label));
    }

    private static TimelineStep step(Wait wait, List<String> names, String label) {
        return new TimelineStep(TimelineStep.Kind.RECONNECTION, Lane.of(Lane.Subject.NODES, names), TimelineStep.Ending.DONE,
                wait.begin.typical(), wait.end.typical(), wait.end.bound(), label,
                wait.text.formatted(Names.listed(names, Prose.MOST)), List.of(), wait.origin);
    }

    /// Removes the time in which an instance still serves: on its remote node until that is fenced for a connection that cannot move,
    /// and on another node until it moves back.
    Map<String, Downtime> withoutServingTime(Map<String, Downtime> downtimes) {
        if (delays.isEmpty() && !causes.containsValue(FencingPlan.Cause.CONNECTION)) {
            return downtimes;
        }
        Map<String, Downtime> shorter = new HashMap<>(downtimes);
        for (Fate fate : course.fates()) {
            String remote = fate.from().orElse("");
            When running = causes.get(remote) == FencingPlan.Cause.CONNECTION ? lost.getOrDefault(remote, When.EVENTS) : When.EVENTS;
            Placed first = course.decision().first().place(fate.instance());
            boolean movesBack = fate.from().equals(fate.to()) && first != null && first.runs() && !first.runsOn().equals(fate.to());
            long serving = running.typical() + (movesBack ? delays.getOrDefault(remote, 0L) : 0);
            shorter.computeIfPresent(fate.instance(), (_, downtime) -> downtime.minus(serving));
        }
        return shorter;
    }
}
