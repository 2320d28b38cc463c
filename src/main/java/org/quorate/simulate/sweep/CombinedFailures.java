package org.quorate.simulate.sweep;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.Constraint;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.Topology;
import org.quorate.simulate.quorum.PartitionVotes;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.Role;
import org.quorate.simulate.sweep.SweepResult.Failure;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.impact.ActiveMembers;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.state.Situation;
import org.quorate.simulate.whatif.state.Warning;

/// Predicts pairs and triples of failures. They are many, so most get only a placement and no times. Combinations share a result if
/// the same deciding parts are down. Safe for several threads.
public final class CombinedFailures {

    /// @param endangered the nodes that could not be fenced if they were lost next, or that are lost and cannot be
    record Effect(Failure failure, List<Node> endangered, List<Warning> warnings) {
    }

    /// @param strandsRemote whether the scheduler fences a further remote node. The services then depend on whether that succeeds
    private record Loss(Footprint footprint, List<String> services, boolean strandsRemote) {
    }

    private final SingleFailures singles;
    private final WhatIf whatIf;
    private final EquivalentFailures equivalents;
    private final boolean withReserves;
    private final ActiveMembers expected;
    private final boolean needsOutcome;
    private final UnfenceableNodes unfenceable;
    /// The parts that have an effect of their own, and not only through others.
    private final BitSet deciding = new BitSet();
    /// The fence devices that no constraint links to another resource. Services do not depend on them.
    private final Set<String> devices;
    private final Map<BitSet, Effect> known = new ConcurrentHashMap<>();
    private final Map<Footprint.Key, Lazy<Loss>> placed = new ConcurrentHashMap<>();

    /// @param withReserves whether the spare capacity and the endangered nodes are wanted
    public CombinedFailures(SingleFailures singles, boolean withReserves) {
        this.singles = singles;
        this.withReserves = withReserves;
        whatIf = singles.whatIf();
        equivalents = singles.equivalents();
        expected = ActiveMembers.in(whatIf.running());
        needsOutcome = whatIf.hasEffectsBeyondPlacement();
        Facts facts = whatIf.facts();
        unfenceable = new UnfenceableNodes(facts, whatIf.running());
        List<Part> parts = FaultTree.of(facts).parts();
        IntStream.range(0, parts.size()).filter(i -> decides(parts.get(i), facts.topology())).forEach(deciding::set);
        Set<String> constrained = facts.topology().all(Constraint.class).filter(each -> !(each instanceof LocationConstraint))
                .flatMap(each -> each.resources().stream()).collect(Collectors.toSet());
        devices = facts.topology().fenceDevices().map(Primitive::name).filter(each -> !constrained.contains(each))
                .collect(Collectors.toSet());
    }

    private static boolean decides(Part part, Topology topology) {
        return switch (part.aspect()) {
            case SUPPLY, POWER -> false;
            case CONTROLLER, PORT, LINK, SWITCHES, API, CABLE, GATEWAY -> true;
            case WHOLE -> topology.find(part.element()).filter(element -> element instanceof Site || element instanceof Rack).isEmpty();
        };
    }

    /// Returns the result if these parts fail at one instant.
    public Failure result(List<Event> events) {
        return effect(events).failure().of(events);
    }

    /// Returns the dangers of the fencing after these failures.
    public List<Warning> warnings(List<Event> events) {
        return effect(events).warnings();
    }

    /// A single failure has its own result, which the combinations with the same outage then share.
    Effect effect(List<Event> events) {
        if (events.size() > 1) {
            Outage outage = FaultTree.of(whatIf.facts()).outage(FailureList.parts(events));
            return known.computeIfAbsent(key(outage), _ -> predict(events, whatIf.plan(outage)));
        }
        FencingPlan plan = singles.plan(events);
        Effect effect = new Effect(singles.result(events), endangered(plan), plan.warnings());
        if (!events.isEmpty() && !effect.failure().isCrash()) {
            known.putIfAbsent(key(plan.failures().outage()), effect);
        }
        return effect;
    }

    /// Returns the number of different outages so far.
    int distinct() {
        return known.size();
    }

    List<Node> targets() {
        return unfenceable.targets();
    }

    private BitSet key(Outage outage) {
        BitSet key = (BitSet) outage.numbers().clone();
        key.and(deciding);
        return key;
    }

    private Effect predict(List<Event> events, FencingPlan plan) {
        boolean mayHang = plan.warnings().stream()
                .anyMatch(each -> each instanceof Warning.StorageWaits || each instanceof Warning.LocksAwaitFencing);
        Optional<List<String>> unplaced =
                needsOutcome || mayHang || equivalents.mayCutPaths(plan) ? Optional.empty() : lost(plan.situation());
        if (unplaced.isEmpty()) {
            FencingPlan exact = plan.failures().condition().paths().failedMonitors().isEmpty() ? plan : whatIf.plan(events);
            return new Effect(singles.simulate(events, exact).of(events), endangered(exact), exact.warnings());
        }
        List<String> lost = unplaced.get();
        Map<String, Integer> spare = Map.of();
        if (withReserves && plan.isQuorate()) {
            Map<String, Integer> demand = singles.capacity().demand(() -> whatIf.place(whatIf.running(), plan.situation()));
            spare = singles.capacity().of(singles.survivors(plan), lost, demand);
        }
        Failure failure = new Failure(events, plan.isQuorate(), SingleFailures.stuck(plan), lost, Map.of(), spare);
        return new Effect(failure, endangered(plan), plan.warnings());
    }

    private List<Node> endangered(FencingPlan plan) {
        if (!withReserves || !plan.isQuorate()) {
            return List.of();
        }
        PartitionVotes votes = plan.membership().votes().get(plan.winner().getAsInt());
        return unfenceable.after(plan.failures().outage(), singles.survivors(plan), votes);
    }

    /// Returns nothing if the placement alone does not tell.
    private Optional<List<String>> lost(Situation situation) {
        // A stopped device changes the balance of the nodes, which matters where a move can block or displace a service.
        boolean ignoresDevices = equivalents.ties().isLoose() && (situation.stuck().isEmpty() || !situation.quorum());
        Situation asked = ignoresDevices ? situation.without(devices) : situation;
        Footprint footprint = equivalents.footprint(asked);
        Lazy<Loss> own = new Lazy<>(() -> unplaced(footprint, asked));
        Loss simulated = placed.computeIfAbsent(equivalents.placementKey(footprint, asked), _ -> own).get();
        return simulated.strandsRemote() ? Optional.empty()
                : Optional.of(singles.counterparts(simulated.services(), simulated.footprint(), footprint));
    }

    private Loss unplaced(Footprint footprint, Situation situation) {
        ActiveMembers active = new ActiveMembers(whatIf.running().running().problem());
        Assignment assignment = whatIf.place(whatIf.running(), situation);
        assignment.places().forEach((instance, place) -> {
            if (place.runs() && !situation.silent().contains(instance)) {
                active.add(instance, place.role() == Role.PROMOTED);
            }
        });
        List<String> services =
                singles.units().stream().filter(unit -> !active.missing(unit, expected).isEmpty()).map(Services.Unit::name).toList();
        return new Loss(footprint, services, !assignment.fenced().stream().allMatch(situation::isAbsent));
    }
}
