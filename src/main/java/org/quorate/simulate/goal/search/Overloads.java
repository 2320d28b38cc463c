package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Settings;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.GoalGap;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalService;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.impact.ServiceEffect;

/// Finds the services that Pacemaker recovers although they fit on no remaining node, or not on the one that it chooses. That happens
/// without a placement strategy, where a prediction shows them as running. Safe for several threads.
public final class Overloads {

    private static final String ADVICE = "Specify utilization and a placement strategy, or add memory.";

    private record Subject(FailureKind kind, boolean duringMaintenance) {
    }

    private final Facts facts;
    private final boolean isPossible;
    private final Map<List<Node>, Set<ElementId>> byRemainingNodes = new ConcurrentHashMap<>();
    private final Map<Subject, Lazy<ChosenNodes>> searches = new ConcurrentHashMap<>();
    private final boolean mayChooseFullNode;

    private Overloads(Facts facts) {
        this.facts = facts;
        isPossible = !(Capacity.of(facts).isHeeded() && Capacity.of(facts).isByUtilization())
                && (Capacity.of(facts).isKnown() || MissingSizes.of(facts).canProveShortage());
        mayChooseFullNode = isPossible && facts.nodes().clusterNodes().stream().anyMatch(this::isEligibleForTooMuch);
    }

    private boolean isEligibleForTooMuch(Node node) {
        List<Primitive> allowed = Capacity.of(facts).vms().filter(vm -> facts.locations().allows(vm, node)).toList();
        return !Capacity.of(facts).offer(node).isEmpty() && MissingCapacity.fill(Capacity.of(facts), allowed, node);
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
        for (GoalTrial trial : overloaded(cell)) {
            misses.add(new GoalMiss(service, cell.kind(), cell.requirement().orElseThrow(), trial, waiver(service, trial, waivers)));
        }
        return misses;
    }

    /// Returns why a required cell is not certain although its service has no open counterexample.
    ///
    /// @param waivers those that have not expired
    public Optional<GoalGap> doubt(GoalCell cell, List<Settings.Waiver> waivers) {
        GoalService service = cell.service();
        for (ChosenNodes search : searches(cell)) {
            for (ChosenNodes.Crowding crowding : search.of(service)) {
                if (waiver(service, crowding.trial(), waivers).isEmpty()) {
                    return Optional.of(gap(crowding));
                }
            }
        }
        if (searches(cell).stream().allMatch(ChosenNodes::isComplete) || !mayNeedVm(service.resource())) {
            return Optional.empty();
        }
        return Optional.of(new GoalGap("may not fit",
                "Pacemaker ignores the sizes of VMs and can overload a node. There are too many cases to check. " + ADVICE));
    }

    private static GoalGap gap(ChosenNodes.Crowding crowding) {
        GoalTrial trial = crowding.trial();
        String cause = trial.failure().events().isEmpty() ? "Without a failure" : "If " + trial.failure().phrase();
        String result = crowding.isOverload() ? "need more than it has" : "leave no memory for the host itself";
        return new GoalGap("host is full",
                "%s%s, the VMs on %s %s. %s".formatted(cause, trial.condition(), crowding.node().name(), result, ADVICE));
    }

    private boolean mayNeedVm(Resource service) {
        return facts.resources().primitives(service).anyMatch(each -> Capacity.of(facts).vms().anyMatch(each::equals))
                || facts.locations().allowed(service).stream().anyMatch(node -> node.kind() == Node.Kind.GUEST);
    }

    private static Optional<Settings.Waiver> waiver(GoalService service, GoalTrial trial, List<Settings.Waiver> waivers) {
        return waivers.stream().filter(each -> trial.failure().isAccepted(service, each)).findFirst();
    }

    private List<ChosenNodes> searches(GoalCell cell) {
        if (!mayChooseFullNode) {
            return List.of();
        }
        ChosenNodes usual = search(new Subject(cell.kind(), false));
        boolean duringMaintenance = cell.requirement().filter(Requirement::duringMaintenance).isPresent();
        return duringMaintenance ? List.of(usual, search(new Subject(cell.kind(), true))) : List.of(usual);
    }

    private ChosenNodes search(Subject subject) {
        return searches.computeIfAbsent(subject, _ -> new Lazy<>(
                () -> new ChosenNodes(KindFailures.of(GoalSearch.of(facts).context(), subject.kind(), subject.duringMaintenance())))).get();
    }

    /// Returns one trial for each failure after which the service of a cell does not fit, unless that failure stops it anyway.
    private List<GoalTrial> overloaded(GoalCell cell) {
        GoalService service = cell.service();
        Map<GoalFailure.Key, GoalTrial> byFailure = new LinkedHashMap<>();
        for (GoalTrial trial : isPossible ? cell.trials() : List.<GoalTrial>of()) {
            if (trial.service().equals(service.name()) && isRecovered(trial.effect()) && fitsNowhere(service, events(trial))) {
                byFailure.put(trial.failure().key(), trial);
            }
        }
        for (ChosenNodes search : searches(cell)) {
            search.of(service).stream().filter(ChosenNodes.Crowding::isMiss).map(ChosenNodes.Crowding::trial)
                    .forEach(trial -> byFailure.putIfAbsent(trial.failure().key(), trial));
        }
        cell.trials().stream().filter(trial -> trial.effect().isDown()).forEach(trial -> byFailure.remove(trial.failure().key()));
        return byFailure.values().stream()
                .map(trial -> new GoalTrial(trial.service(), trial.preparation(), trial.condition(), trial.failure(),
                        overloaded(trial.effect())))
                .toList();
    }

    /// Shows the overloads in the cells that no goal requires, so that a failure has the same result with and without a goal.
    public GoalMatrix inPlainCells(GoalMatrix matrix) {
        return isPossible ? matrix.withCells(matrix.cells().stream().map(cell -> cell.verdict().isEmpty() ? plain(cell) : cell).toList())
                : matrix;
    }

    private GoalCell plain(GoalCell cell) {
        List<GoalTrial> overloaded = overloaded(cell);
        if (overloaded.isEmpty()) {
            return cell;
        }
        Set<GoalFailure.Key> replaced = overloaded.stream().map(trial -> trial.failure().key()).collect(Collectors.toSet());
        Stream<GoalTrial> others = cell.trials().stream().filter(trial -> !replaced.contains(trial.failure().key()));
        List<GoalTrial> sorted = Stream.concat(overloaded.stream(), others).sorted(GoalTrial.BY_IMPACT.reversed()).toList();
        Optional<GoalTrial> worst = cell.worst().filter(trial -> trial.effect().isDown()).or(() -> Optional.of(sorted.getFirst()));
        return new GoalCell(cell.service(), cell.kind(), Optional.empty(), Optional.empty(), worst, List.of(), sorted, Optional.empty(),
                List.of());
    }

    public Optional<MissingCapacity> missingCapacity(GoalTrial trial) {
        return MissingCapacity.on(facts, remainingNodes(events(trial)));
    }

    /// Returns what the node lacks on which Pacemaker starts a VM of the service.
    public Optional<MissingCapacity> onChosenNode(Resource service, Map<String, String> placement) {
        return MissingCapacity.concerning(facts, service, MissingCapacity.in(facts, placement), placement);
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
    ServiceEffect effect(GoalService service, List<Event> events, ServiceEffect predicted, Map<String, String> placement) {
        boolean isOverloaded = isPossible && isRecovered(predicted)
                && (fitsNowhere(service, events) || onChosenNode(service.resource(), placement).isPresent());
        return isOverloaded ? overloaded(predicted) : predicted;
    }

    private static boolean isRecovered(ServiceEffect effect) {
        return !effect.isDown() && effect.downtime().isPresent();
    }

    private static ServiceEffect overloaded(ServiceEffect predicted) {
        return new ServiceEffect(ServiceEffect.State.OVERLOADED, Optional.empty(), predicted.instances(), List.of(),
                predicted.mayLoseData(), Optional.empty());
    }

    private boolean fitsNowhere(GoalService service, List<Event> events) {
        List<Node> remaining = remainingNodes(events);
        return remaining.size() < facts.nodes().clusterNodes().size()
                && needsAny(service.resource(), byRemainingNodes.computeIfAbsent(remaining, this::withoutRoom));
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
        Outage outage = FaultTree.of(facts).outage(failed);
        return facts.nodes().clusterNodes().stream().filter(outage::works).toList();
    }

    private Set<ElementId> withoutRoom(List<Node> nodes) {
        return Capacity.of(facts).withoutRoom(nodes, facts.locations()::allows).stream().map(Primitive::id).collect(Collectors.toSet());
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
