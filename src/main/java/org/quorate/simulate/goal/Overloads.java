package org.quorate.simulate.goal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.analysis.Outage;
import org.quorate.analysis.Part;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Settings;
import org.quorate.simulate.sweep.ServiceEffect;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.UnclearEventException;

/// Finds the services that Pacemaker recovers although they fit on no remaining node, or not on the one that it chooses. That happens
/// without a placement strategy, where a prediction shows them as running. Safe for several threads.
public final class Overloads {

    /// Checking the chosen nodes takes one more simulation of each failure.
    private static final int MOST_REPLAYED_VMS = 32;

    private final Facts facts;
    private final boolean isPossible;
    private final Map<List<Node>, Set<ElementId>> byRemainingNodes = new ConcurrentHashMap<>();
    private final Map<List<List<String>>, Map<String, String>> placementsBySteps = new ConcurrentHashMap<>();
    private final boolean mayChooseFullNode;
    private final boolean isSmall;

    private Overloads(Facts facts) {
        this.facts = facts;
        isPossible = !(facts.capacity().isHeeded() && facts.capacity().isByUtilization()) && facts.capacity().isKnown();
        mayChooseFullNode = isPossible && facts.nodes().clusterNodes().stream().anyMatch(this::isEligibleForTooMuch);
        isSmall = facts.capacity().vms().count() <= MOST_REPLAYED_VMS;
    }

    private boolean isEligibleForTooMuch(Node node) {
        List<Primitive> allowed = facts.capacity().vms().filter(vm -> facts.locations().allows(vm, node)).toList();
        return !MissingRoom.lacking(facts.capacity(), allowed, node).isEmpty();
    }

    /// Whether Pacemaker may choose a node that is too full, and that is not checked.
    boolean assumesEvenSpread() {
        return mayChooseFullNode && !isSmall;
    }

    public static Overloads of(Facts facts) {
        return facts.keep(Overloads.class, () -> new Overloads(facts));
    }

    /// Returns a counterexample for each failure of a required cell after which its service does not fit.
    ///
    /// @param waivers those that have not expired
    public List<GoalMiss> misses(GoalCell cell, List<Settings.Waiver> waivers) {
        List<GoalMiss> misses = new ArrayList<>();
        GoalService service = cell.service();
        for (GoalTrial trial : isPossible ? cell.trials() : List.<GoalTrial>of()) {
            GoalTrial missed = corrected(service, trial);
            if (missed.effect().state() == ServiceEffect.State.OVERLOADED) {
                Optional<Settings.Waiver> waiver = waivers.stream().filter(each -> trial.failure().isAccepted(service, each)).findFirst();
                misses.add(new GoalMiss(service, cell.kind(), cell.requirement().orElseThrow(), missed, waiver));
            }
        }
        return misses;
    }

    /// Shows the overloads in the cells that no goal requires, so that a failure has the same result with and without a goal.
    public GoalMatrix inPlainCells(GoalMatrix matrix) {
        return isPossible ? matrix.withCells(matrix.cells().stream().map(cell -> cell.verdict().isEmpty() ? plain(cell) : cell).toList())
                : matrix;
    }

    private GoalCell plain(GoalCell cell) {
        List<GoalTrial> trials = cell.trials().stream().map(trial -> corrected(cell.service(), trial)).toList();
        if (trials.equals(cell.trials())) {
            return cell;
        }
        List<GoalTrial> sorted = trials.stream().sorted(GoalTrial.BY_IMPACT.reversed()).toList();
        Optional<GoalTrial> worst = cell.worst().filter(trial -> trial.effect().isDown()).or(() -> Optional.of(sorted.getFirst()));
        return new GoalCell(cell.service(), cell.kind(), Optional.empty(), Optional.empty(), worst, List.of(), sorted, Optional.empty(),
                List.of());
    }

    private GoalTrial corrected(GoalService service, GoalTrial trial) {
        ServiceEffect effect = !trial.service().equals(service.name()) ? trial.effect()
                : effect(service, events(trial), trial.effect(), () -> placement(trial));
        return new GoalTrial(trial.service(), trial.preparation(), trial.condition(), trial.failure(), effect);
    }

    Optional<MissingRoom> missingRoom(GoalTrial trial) {
        return MissingRoom.on(facts, remainingNodes(events(trial)));
    }

    /// Returns what the node lacks on which Pacemaker starts a VM of the service.
    Optional<MissingRoom> onChosenNode(Resource service, Map<String, String> placement) {
        List<String> nodes = facts.resources().primitives(service).map(each -> placement.getOrDefault(each.name(), "")).toList();
        for (MissingRoom room : MissingRoom.in(facts, placement)) {
            boolean isPart = facts.resources().primitives(service).anyMatch(room.resource()::equals);
            if (isPart || room.resource().guestNode().filter(nodes::contains).isPresent()) {
                return Optional.of(room);
            }
        }
        return Optional.empty();
    }

    private Map<String, String> placement(GoalTrial trial) {
        return placementsBySteps.computeIfAbsent(trial.steps(), _ -> trial.outcome(WhatIf.of(facts)).after().placement());
    }

    private List<Event> events(GoalTrial trial) {
        if (trial.preparation().isEmpty()) {
            return trial.failure().events();
        }
        try {
            return WhatIf.of(facts).words().instants(trial.steps()).stream().flatMap(List::stream).toList();
        } catch (UnclearEventException otherDesign) {
            throw new IllegalArgumentException("The trial belongs to another design.", otherDesign);
        }
    }

    /// Corrects the predicted effect of some events on a service.
    ///
    /// @param placement the node of each resource after the events
    ServiceEffect effect(GoalService service, List<Event> events, ServiceEffect predicted, Supplier<Map<String, String>> placement) {
        if (!isPossible || predicted.isDown() || predicted.downtime().isEmpty()) {
            return predicted;
        }
        List<Node> remaining = remainingNodes(events);
        if (remaining.size() == facts.nodes().clusterNodes().size()) {
            return predicted;
        }
        Set<ElementId> homeless = byRemainingNodes.computeIfAbsent(remaining, this::withoutRoom);
        boolean checksChoice = homeless.isEmpty() && mayChooseFullNode && isSmall;
        boolean fits = checksChoice ? onChosenNode(service.resource(), placement.get()).isEmpty() : !needsAny(service.resource(), homeless);
        return fits ? predicted : new ServiceEffect(ServiceEffect.State.OVERLOADED, Optional.empty(), predicted.instances(), List.of(),
                predicted.mayLoseData(), Optional.empty());
    }

    private List<Node> remainingNodes(List<Event> events) {
        List<Part> failed = new ArrayList<>();
        for (Event event : events) {
            if (event instanceof Event.Fail(Part part)) {
                failed.add(part);
            } else if (event instanceof Event.ColdStart start) {
                start.without().ifPresent(failed::add);
            } else if (event instanceof Event.Shutdown(Part node)) {
                failed.add(node);
            }
        }
        Outage outage = facts.faultTree().outage(failed);
        return facts.nodes().clusterNodes().stream().filter(outage::works).toList();
    }

    private Set<ElementId> withoutRoom(List<Node> nodes) {
        return facts.capacity().withoutRoom(nodes, facts.locations()::allows).stream().map(Primitive::id).collect(Collectors.toSet());
    }

    /// A service also needs the VM of a guest node if all its eligible nodes are such guest nodes.
    private boolean needsAny(Resource service, Set<ElementId> primitives) {
        if (facts.resources().primitives(service).map(Primitive::id).anyMatch(primitives::contains)) {
            return true;
        }
        List<Node> eligible = facts.locations().allowed(service);
        return !eligible.isEmpty() && eligible.stream().map(Node::element).allMatch(primitives::contains);
    }
}
