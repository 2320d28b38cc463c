package org.quorate.simulate.invariants;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.quorate.simulate.schedule.Action;
import org.quorate.simulate.schedule.Action.Task;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.GuestFencing;
import org.quorate.simulate.whatif.impact.ImpactStage;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.timeline.TimelineStep;

/// Checks a prediction against what always holds in Pacemaker. It reads only the CIB, crm_simulate's graph and what a user sees.
final class PacemakerInvariants {

    enum Invariant {
        FENCING_FIRST, REACHABLE, GRAPH_ORDER, OUTAGE, REASON, GUEST_FENCING
    }

    record Violation(Invariant invariant, String text) {

        @Override
        public String toString() {
            return invariant + " " + text;
        }
    }

    private static final long NEVER = Long.MAX_VALUE;
    private static final Set<Turn> RESTARTS = Set.of(Turn.MOVED, Turn.RESTARTED);
    private static final Set<Turn> CHANGES = Set.of(Turn.MOVED, Turn.RESTARTED, Turn.MIGRATED, Turn.LOST, Turn.BLOCKED, Turn.ENDED);

    private final ConfiguredResources cib;
    private final Outcome outcome;
    private final Map<Action, TimelineStep> steps = new LinkedHashMap<>();
    /// The VM or container of each guest or bundle node.
    private final Map<String, Fate> containers = new HashMap<>();
    private final List<Violation> violations = new ArrayList<>();
    private int comparedWaits;

    PacemakerInvariants(ConfiguredResources cib, Outcome outcome) {
        this.cib = cib;
        this.outcome = outcome;
        for (TimelineStep step : outcome.timeline()) {
            step.actions().forEach(action -> steps.put(action, step));
            if (step.kind() == TimelineStep.Kind.FENCING && step.ending() == TimelineStep.Ending.DONE && !step.isGuestFencing()) {
                step.lane().names().forEach(node -> steps.put(Action.fence(node), step));
            }
        }
        for (Fate fate : outcome.fates()) {
            fate.from().flatMap(_ -> cib.nodeIn(fate.instance())).ifPresent(node -> containers.put(node, fate));
        }
    }

    List<Violation> violations() {
        return violations;
    }

    int comparedWaits() {
        return comparedWaits;
    }

    private void require(boolean holds, Invariant invariant, String text) {
        if (!holds) {
            violations.add(new Violation(invariant, text));
        }
    }

    /// @param unfenceable the nodes that no device can fence
    void checkLoss(String failed, Set<String> unfenceable) {
        for (String node : unfenceable) {
            require(!steps.containsKey(Action.fence(node)), Invariant.FENCING_FIRST, node + " is fenced without a device");
        }
        for (Fate fate : outcome.fates()) {
            fate.from().filter(node -> isLost(node, failed) && cib.requiresFencing(fate.resource()))
                    .ifPresent(node -> checkRecovery(fate, node, fencedAt(node, failed)));
        }
        steps.forEach((action, step) -> require(action.task() == Task.FENCE || step.begin() >= reachableAt(action.node(), failed),
                Invariant.REACHABLE, action.text()));
    }

    /// A remote node is also lost if its holder is lost, and no other node takes over the connection.
    private boolean isLost(String node, String failed) {
        if (node.equals(failed)) {
            return true;
        }
        Fate container = containers.get(node);
        if (container != null) {
            return !container.from().equals(Optional.of(node)) && isLost(container.from().orElseThrow(), failed);
        }
        return connection(node).filter(fate -> fate.from().equals(Optional.of(failed)) && fate.to().isEmpty()).isPresent();
    }

    private Optional<Fate> connection(String node) {
        return outcome.fates().stream().filter(fate -> fate.instance().equals(node) && cib.isRemoteNode(node)).findFirst();
    }

    private long fencedAt(String node, String failed) {
        Fate container = containers.get(node);
        if (container == null) {
            return end(Action.fence(node), NEVER);
        }
        String host = container.from().orElseThrow();
        if (isLost(host, failed) && !host.equals(node)) {
            return cib.requiresFencing(container.resource()) ? fencedAt(host, failed) : 0;
        }
        boolean stopFails = outcome.events().contains(new Event.StopFails(container.resource()));
        return stopFails ? end(Action.fence(host), NEVER) : end(new Action(Task.STOP, container.resource(), host), 0);
    }

    private long end(Action action, long otherwise) {
        return steps.containsKey(action) ? steps.get(action).typical() : otherwise;
    }

    private void checkRecovery(Fate fate, String lost, long fenced) {
        List<Action> takeovers = new ArrayList<>();
        if (RESTARTS.contains(fate.turn()) || fate.turn() == Turn.MIGRATED) {
            takeovers.add(new Action(Task.START, fate.resource(), fate.to().orElseThrow()));
        }
        for (Fate other : outcome.fates()) {
            if (fate.role().before() && other.resource().equals(fate.resource()) && other.role().after() && !other.role().before()) {
                takeovers.add(new Action(Task.PROMOTE, other.resource(), other.to().orElseThrow()));
            }
        }
        for (Action action : takeovers) {
            boolean waits = fenced != NEVER && (!steps.containsKey(action) || steps.get(action).begin() >= fenced);
            require(waits, Invariant.FENCING_FIRST, action.text() + " before " + lost + " is fenced");
        }
    }

    /// Returns when the cluster can first execute an action on a node.
    private long reachableAt(String node, String failed) {
        Fate container = containers.get(node);
        if (container != null && isLost(node, failed)) {
            return container.to().map(host -> end(new Action(Task.START, node, host), end(start(container), NEVER))).orElse(NEVER);
        }
        Optional<Fate> connection = connection(node).filter(fate -> node.equals(failed) || fate.from().equals(Optional.of(failed)));
        if (connection.isPresent()) {
            return connection.get().to().isPresent() ? end(start(connection.get()), NEVER) : NEVER;
        }
        return node.equals(failed) ? NEVER : 0;
    }

    private static Action start(Fate fate) {
        return new Action(Task.START, fate.resource(), fate.to().orElseThrow());
    }

    /// A fencing that the prediction does not complete holds up its dependents for ever. Other actions count if the timeline shows them.
    void checkOrder(CrmGraph graph) {
        for (Map.Entry<Action, Set<Action>> waits : graph.waits().entrySet()) {
            TimelineStep step = steps.get(waits.getKey());
            if (step == null) {
                continue;
            }
            comparedWaits += (int) waits.getValue().stream().filter(steps::containsKey).count();
            waits.getValue().stream().filter(first -> end(first, first.task() == Task.FENCE ? NEVER : 0) > step.begin()).findFirst()
                    .ifPresent(first -> require(false, Invariant.GRAPH_ORDER, waits.getKey().text() + " before " + first.text()));
        }
    }

    /// The guest nodes that are fenced are those of the graph. If the graph fences a host that is still online, as with
    /// `on-fail=fence`, it has no action for the other guest nodes on that host.
    void checkGuests(CrmGraph graph, String lost) {
        Set<String> fenced = outcome.fencedGuests().stream().filter(GuestFencing::isPossible)
                .filter(guest -> guest.node().equals(lost) || guest.host().equals(lost) || !graph.fences(guest.host()))
                .map(GuestFencing::node).collect(Collectors.toSet());
        Set<String> required = outcome.fencedGuests().stream().map(GuestFencing::node).collect(Collectors.toSet());
        require(graph.fencedGuests().containsAll(fenced) && required.containsAll(graph.fencedGuests()), Invariant.GUEST_FENCING,
                outcome.fencedGuests() + " instead of " + graph.fencedGuests());
    }

    void checkOutages(ImpactStage results) {
        for (Services.Unit service : results.units()) {
            boolean hasOutage = results.effect(service).isDown() || results.effect(service).isInterrupted();
            for (String member : service.members()) {
                List<Fate> instances = outcome.fates().stream().filter(fate -> fate.from().isPresent() && isInstance(fate, member))
                        .toList();
                boolean restarts = instances.size() == 1 && RESTARTS.contains(instances.getFirst().turn());
                require(!restarts || hasOutage, Invariant.OUTAGE, member + " restarts without an outage");
            }
        }
    }

    private boolean isInstance(Fate fate, String member) {
        return fate.resource().equals(member) || cib.nodeIn(fate.resource()).isPresent() && cib.owner(fate.resource()).equals(member);
    }

    /// A resource that has crashed cannot continue as if nothing had happened.
    void checkCrash(String resource) {
        boolean ran = outcome.fates().stream().anyMatch(fate -> cib.owner(fate.resource()).equals(resource) && fate.from().isPresent());
        boolean changes = outcome.fates().stream().anyMatch(fate -> CHANGES.contains(fate.turn()));
        require(!ran || changes, Invariant.OUTAGE, resource + " crashes without an effect");
    }

    /// @param reasons the reason that a user reads
    /// @param online  the cluster nodes that are up. Bans from all of them decide that a resource stops
    void checkReasons(Function<Fate, String> reasons, Set<String> online) {
        for (Fate fate : outcome.fates().stream().filter(each -> CHANGES.contains(each.turn())).toList()) {
            String reason = reasons.apply(fate);
            require(!reason.isEmpty(), Invariant.REASON, fate.instance() + " has no reason");
            List<List<String>> bans = online.stream().map(node -> cib.bans(fate.resource(), node)).toList();
            if (fate.turn() == Turn.LOST && outcome.isQuorate() && !online.isEmpty() && bans.stream().noneMatch(List::isEmpty)) {
                boolean isNamed = bans.stream().flatMap(List::stream).anyMatch(reason::contains);
                require(isNamed, Invariant.REASON, fate.instance() + " stops without naming its ban");
            }
        }
    }
}
