package org.quorate.simulate.whatif.placement;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.FailureResponse;
import org.quorate.simulate.schedule.PathLimits;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.outage.Failures;
import org.quorate.simulate.whatif.outage.TimedOut;
import org.quorate.simulate.whatif.outage.TimedOut.Retry;

/// Keeps resources from the nodes where their start or promotion fails during a recovery. Fail counts alone cannot do that, because a
/// node loses them when it joins or reconnects.
final class FailedAttempts {

    static final FailedAttempts NONE = new FailedAttempts();
    private static final Set<FailureResponse> COUNTED = Set.of(FailureResponse.RECOVERED, FailureResponse.BLOCKED, FailureResponse.STOPPED);

    private record Start(String instance, String node) {
    }

    private final List<Start> counted = new ArrayList<>();
    /// By primitive, the nodes where it does not run.
    private final Map<String, Set<String>> refused = new HashMap<>();
    /// The service of a bundle replica has no other node.
    private final Set<String> banned = new HashSet<>();
    private final Set<String> unpromoted = new HashSet<>();

    private FailedAttempts() {
    }

    static FailedAttempts of(Failures failures, List<Event> events) {
        FailedAttempts attempts = new FailedAttempts();
        ClusterState state = failures.condition().running();
        for (Event event : events) {
            if (event instanceof Event.StartFails(String resource, String node) && !state.node(node).online()) {
                state.problem().instancesWithin(resource).stream().limit(1)
                        .filter(instance -> !state.problem().isConnection(instance))
                        .filter(instance -> COUNTED.contains(state.problem().response(instance, "start")))
                        .forEach(instance -> attempts.count(instance, node));
            }
        }
        failures.timedOut().forEach(each -> attempts.add(each, failures));
        return attempts;
    }

    private void count(String instance, String node) {
        counted.add(new Start(instance, node));
        refused.computeIfAbsent(Assignment.resource(instance), _ -> new HashSet<>()).add(node);
    }

    private void add(TimedOut timeout, Failures failures) {
        Map<String, String> placement = failures.condition().placement();
        boolean blocksAfterStart = timeout.blocks() && !timeout.node().equals(placement.get(timeout.instance()));
        if (!timeout.bansNode() && !blocksAfterStart) {
            if (!timeout.isDeparture()) {
                unpromoted.add(timeout.resource());
            }
            return;
        }
        if (failures.condition().running().problem().replicaOf(timeout.instance()).isPresent()) {
            banned.add(timeout.instance());
        }
        Set<String> nodes = refused.computeIfAbsent(timeout.resource(), _ -> new HashSet<>());
        nodes.add(timeout.node());
        if (COUNTED.contains(timeout.response())) {
            count(timeout.instance(), timeout.node());
        }
        boolean isSingle = timeout.instance().equals(timeout.resource());
        if (timeout.retry() == Retry.EVERYWHERE || (isSingle && (blocksAfterStart || timeout.retry() != Retry.ELSEWHERE))) {
            SchedulingProblem problem = failures.condition().running().problem();
            Set<String> others = new HashSet<>(problem.nodeNames());
            if (!isSingle && !timeout.action().equals("promote")) {
                problem.instances(timeout.resource()).stream().map(placement::get).forEach(others::remove);
            }
            nodes.addAll(others);
        }
    }

    /// Returns the scheduler's input with the failures.
    ClusterState in(ClusterState state) {
        ClusterState limited = state;
        if (!refused.isEmpty()) {
            PathLimits limits = state.limits();
            Map<String, Set<String>> all = new HashMap<>(limits.refused());
            refused.forEach((resource, nodes) -> {
                Set<String> both = new HashSet<>(limits.refused(resource));
                both.addAll(nodes);
                all.put(resource, both);
            });
            limited = state.limitedBy(limits.withRefused(all));
        }
        for (String resource : unpromoted) {
            for (String node : state.problem().nodeNames()) {
                limited = limited.withAttributes(node, Map.of("master-" + resource, "-INFINITY"));
            }
        }
        return banned.isEmpty() ? limited : limited.banning(banned);
    }

    /// Adds the fail counts that later events find.
    ClusterState countedIn(ClusterState stable) {
        ClusterState state = stable;
        for (Start each : counted) {
            state = state.failingToStart(each.instance(), each.node());
        }
        return state;
    }

    /// Names the timeout as the reason, where the scheduler sees only a ban or a failure.
    static Fate explained(Fate fate, List<TimedOut> timeouts) {
        for (TimedOut each : timeouts.reversed()) {
            if (each.resource().equals(fate.resource()) && explains(each, fate)) {
                return fate.with(fate.turn(), Optional.of(new FateReason.TimedOut(each.noun(), each.step().comparison())), fate.role());
            }
        }
        return fate;
    }

    private static boolean explains(TimedOut timeout, Fate fate) {
        if (fate.isUnnoticed() || fate.turn() == Turn.KEPT || fate.turn() == Turn.BLOCKED) {
            return false;
        }
        if (timeout.isDeparture()) {
            return fate.to().isPresent() && fate.from().equals(Optional.of(timeout.node()));
        }
        boolean isMissing = timeout.bansNode() ? fate.to().isEmpty() : fate.turn() == Turn.DEMOTED;
        return isMissing && (fate.instance().equals(timeout.instance()) || fate.turn() == Turn.LOST || fate.turn() == Turn.DEMOTED);
    }
}
