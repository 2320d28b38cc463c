package org.quorate.simulate.whatif.timeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.Reconnection;
import org.quorate.analysis.values.Durations;
import org.quorate.model.ElementId;
import org.quorate.simulate.schedule.StartProbes;
import org.quorate.simulate.whatif.event.Prose;
import org.quorate.simulate.whatif.placement.AbsentRemote;
import org.quorate.simulate.whatif.placement.Course;
import org.quorate.simulate.whatif.timeline.RecoveryAction.Deed;
import org.quorate.simulate.whatif.timeline.TimelineStep.Ending;
import org.quorate.simulate.whatif.timeline.TimelineStep.Kind;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// The attempts to reconnect to lost remote nodes that stay away, and the actions that wait for them.
///
/// The transition that fences a remote node starts its resources elsewhere. Every later transition expects the node back, and probes
/// it before any start. Such a start therefore waits until all cluster nodes have given up.
///
/// Source: measured with Pacemaker 2.1.5; lib/pacemaker/pcmk_sched_probes.c (`pcmk__probe_rsc_on_node`)
final class ReconnectionAttempts {

    /// One attempt by each cluster node.
    ///
    /// @param begin     the earliest time of the first attempt
    /// @param isPlanned whether a transition contains the first attempt
    /// @param length    in ms, including any second fencing
    private record Round(AbsentRemote remote, When begin, boolean isPlanned, long length) {

        When end() {
            return begin.plus(length, length);
        }

        /// Returns the end of the attempt that runs at a time.
        When attemptEnd(When time) {
            long timeout = remote.reconnection().startTimeout();
            long elapsed = Math.min(length, (Math.max(0, time.typical() - begin.typical() - 1) / timeout + 1) * timeout);
            return begin.plus(elapsed, elapsed);
        }
    }

    private final Course course;
    private final Map<String, AbsentRemote> absent = new HashMap<>();
    private final List<Round> rounds = new ArrayList<>();
    /// The rounds that the current transition waits for, the longest first.
    private List<Round> awaited = List.of();
    private final Map<Round, List<RecoveryAction>> delayed = new LinkedHashMap<>();
    /// By remote node, the resources whose starts are scheduled again only after a running attempt.
    private final Map<String, Set<ElementId>> behindAttempt = new HashMap<>();
    private final List<Supplier<TimelineStep>> summaries = new ArrayList<>();

    ReconnectionAttempts(Facts facts, Course course) {
        this.course = course;
        AbsentRemote.in(facts, course).forEach(remote -> absent.put(remote.name(), remote));
    }

    /// Begins the attempts for the remote nodes that a starting cluster does not fence. The first transition already waits for them.
    void atStart(When planned) {
        if (course.isStart()) {
            absent.values().stream().filter(remote -> !course.plan().situation().gone().contains(remote.name()))
                    .sorted(Comparator.comparingLong(AbsentRemote::round).reversed().thenComparing(AbsentRemote::name))
                    .forEach(remote -> rounds.add(new Round(remote, planned, true, remote.round())));
            awaited = List.copyOf(rounds);
        }
    }

    /// Begins the attempts for the remote nodes among some nodes that a transition fences.
    void afterFencing(List<String> nodes, When planned, When fenced) {
        Map<String, List<AbsentRemote>> byText = new LinkedHashMap<>();
        for (String node : nodes) {
            AbsentRemote remote = absent.get(node);
            if (remote != null) {
                round(remote, planned, fenced).ifPresent(rounds::add);
                byText.computeIfAbsent(text(remote), _ -> new ArrayList<>()).add(remote);
            }
        }
        byText.forEach((text, remotes) -> summaries.add(() -> summary(remotes, text, fenced)));
    }

    private Optional<Round> round(AbsentRemote remote, When planned, When fenced) {
        Reconnection reconnection = remote.reconnection();
        long fencing = reconnection.interval() > 0 ? 0 : fenced.typical() - planned.typical();
        if (LateRemotes.isHeldByTheLost(remote.name(), course)) {
            // The loss was found by the first attempt, which the interval does not delay.
            long rest = remote.round() - reconnection.startTimeout();
            return rest > 0 ? Optional.of(new Round(remote, fenced, true, rest + fencing)) : Optional.empty();
        }
        return reconnection.firstWait()
                .map(wait -> new Round(remote, When.later(fenced, planned.plus(wait, wait)), wait == 0, remote.round() + fencing));
    }

    /// Returns when the first attempt fails that the actions of a transition do not wait for yet.
    Optional<When> firstFailure(When planned) {
        return rounds.stream().filter(round -> round.isPlanned && !awaited.contains(round)).map(round -> round.attemptEnd(round.begin))
                .filter(time -> time.typical() > planned.typical()).min(Comparator.comparingLong(When::typical));
    }

    /// Returns when an aborted transition has no attempt running. The attempts that are then due belong to the next transition.
    ///
    /// @param idle      when its other actions have ended
    /// @param postponed its actions that have not begun
    When awaitRunning(When aborted, When idle, List<RecoveryAction> postponed) {
        When end = idle;
        for (Round round : rounds) {
            if (round.isPlanned && round.begin.typical() < aborted.typical()) {
                When failed = round.end().typical() > aborted.typical() ? round.attemptEnd(aborted) : When.EVENTS;
                end = When.later(end, failed);
                if (failed.typical() > idle.typical()) {
                    postponed.stream().filter(action -> action.deed() == Deed.START).map(start -> start.primitive().id())
                            .forEach(behindAttempt.computeIfAbsent(round.remote.name(), _ -> new LinkedHashSet<>())::add);
                }
            }
        }
        When next = end;
        rounds.replaceAll(round -> round.isPlanned || round.begin.typical() > next.typical() ? round
                : new Round(round.remote, next, true, round.length));
        awaited = rounds.stream().filter(round -> round.isPlanned && round.end().typical() > next.typical())
                .sorted(Comparator.comparingLong((Round round) -> round.end().typical()).reversed()).toList();
        return end;
    }

    /// Returns when an action can begin that would otherwise begin at a time.
    When earliest(RecoveryAction action, When otherwise) {
        if (action.deed() != Deed.START) {
            return otherwise;
        }
        for (Round round : awaited) {
            if (round.end().typical() > otherwise.typical()
                    && StartProbes.includes(course.decision().problem(), action.fate().resource(), round.remote.name())) {
                delayed.computeIfAbsent(round, _ -> new ArrayList<>()).add(action);
                return When.later(otherwise, round.end());
            }
        }
        return otherwise;
    }

    List<TimelineStep> steps() {
        List<TimelineStep> all = new ArrayList<>(summaries.stream().map(Supplier::get).toList());
        delayed.forEach((round, actions) -> all.add(wait(round, actions)));
        return all;
    }

    private boolean isFencedAgain(Round round) {
        return round.remote.reconnection().interval() == 0 && course.plan().situation().gone().contains(round.remote.name());
    }

    /// The lane names the remote node, and the elements are the resources whose starts wait.
    private TimelineStep wait(Round round, List<RecoveryAction> starts) {
        List<String> instances = starts.stream().map(start -> start.fate().instance()).distinct().toList();
        List<ElementId> waiting = starts.stream().map(start -> start.primitive().id()).distinct().toList();
        String name = round.remote.name();
        String text = "All attempts to reconnect to %s have failed. The start of %s has waited for a probe on that node."
                .formatted(name, Names.listed(instances, Prose.MOST));
        String origin = "start timeout %s of the connection resource on each cluster node%s".formatted(
                Durations.seconds(round.remote.reconnection().startTimeout()),
                isFencedAgain(round) ? ", then a second fencing" : "");
        return new TimelineStep(Kind.RECONNECTION, Lane.of(Lane.Subject.REMOTE_NODES, List.of(name)), Ending.IN_VAIN, round.begin.typical(),
                round.end().typical(), round.end().bound(), "attempts fail", text, waiting, origin)
                .asMilestone("All attempts to reconnect to " + name + " have failed");
    }

    /// The step has no duration, because most services do not wait for these attempts. Its elements are those that do.
    private TimelineStep summary(List<AbsentRemote> remotes, String text, When fenced) {
        List<String> names = remotes.stream().map(AbsentRemote::name).toList();
        List<ElementId> waiting = names.stream().flatMap(name -> behindAttempt.getOrDefault(name, Set.of()).stream()).distinct().toList();
        String label = remotes.getFirst().reconnection().returnsByItself() ? "reconnection attempts" : "disconnected until a cleanup";
        return new TimelineStep(Kind.RECONNECTION, Lane.of(Lane.Subject.REMOTE_NODES, names), Ending.OPEN, fenced.typical(),
                fenced.typical(), fenced.bound(), label, text.formatted(Names.listed(names, Prose.MOST)), waiting, "");
    }

    /// Returns sentences with a placeholder for the names.
    private String text(AbsentRemote remote) {
        Reconnection reconnection = remote.reconnection();
        if (reconnection.firstWait().isEmpty()) {
            return "Pacemaker does not reconnect to %s until a cleanup, because the monitor has on-fail=stop.";
        }
        String attempts =
                "Pacemaker tries to reconnect to %%s from %s, for %s each.".formatted(Count.of(remote.nodes().size(), "cluster node"),
                        Durations.seconds(reconnection.startTimeout()));
        if (!reconnection.returnsByItself()) {
            return attempts + " After %s, it fences again and gives up until a cleanup.".formatted(Durations.seconds(remote.round()));
        }
        return attempts + (remote.isTriedWithoutPause() ? " The attempts repeat without a pause."
                : " Each node tries again after %s.".formatted(Durations.seconds(reconnection.expiry())));
    }
}
