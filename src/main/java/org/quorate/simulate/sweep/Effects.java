package org.quorate.simulate.sweep;

import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FaultTree;
import org.quorate.analysis.Lazy;
import org.quorate.analysis.Node;
import org.quorate.analysis.Outage;
import org.quorate.analysis.Part;
import org.quorate.model.Constraint;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.Role;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.impact.ActiveMembers;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.simulate.whatif.impact.ServiceResult;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.Situation;
import org.quorate.simulate.whatif.state.Warning;

/// What sets of failures come to, each effect computed once: two sets with the same dead things that matter are the same, and so are
/// two moments of which the scheduler would know the same.
///
/// Guest VMs and supporting resources are listed together with the services.
final class Effects {

    /// What an effect includes. Each level adds to the one before.
    enum Detail {
        SERVICES,
        /// the nodes that could not be fenced next, and the free capacity
        RESERVES,
        /// the recovery times of single failures
        TIMES
    }

    /// The services that stop in a simulated situation, by number.
    private record Loss(Footprint footprint, BitSet services) {
    }

    /// @param unplaced the services that the scheduler does not run
    /// @param loss     also those that hang, or whose stop fails
    private record Prediction(Loss unplaced, Loss loss, Map<String, String> unavailable, RecoveryTimes times) {
    }

    private final Facts facts;
    private final WhatIf whatIf;
    private final Detail detail;
    private final ClusterCondition start;
    /// parts that decide something themselves, and not only through others
    private final BitSet deciding = new BitSet();
    private final List<Node> targets;
    private final List<String> services;
    private final List<Services.Unit> units;
    private final ActiveMembers expected;
    private final boolean needsOutcome;
    private final Map<String, Integer> serviceNumbers = new HashMap<>();
    private final SpareCapacity capacity;
    /// fence devices of which no constraint speaks together with something else: whether they run changes nothing for services
    private final Set<String> devices;
    private final Map<BitSet, Effect> known = new ConcurrentHashMap<>();
    private final Map<Object, Lazy<Loss>> placed = new ConcurrentHashMap<>();
    private final Map<Object, Lazy<Prediction>> predicted = new ConcurrentHashMap<>();
    private final EquivalentFailures equivalents;
    private final UnfenceableNodes unfenceable;

    Effects(Facts facts, WhatIf whatIf, Detail detail) {
        this.detail = detail;
        this.facts = facts;
        this.whatIf = whatIf;
        start = whatIf.running();
        expected = ActiveMembers.in(start);
        needsOutcome = whatIf.hasEffectsBeyondPlacement();
        FaultTree tree = facts.faultTree();
        for (int i = 0; i < tree.parts().size(); i++) {
            deciding.set(i, decides(tree.parts().get(i)));
        }
        Set<String> constrained = facts.topology().all(Constraint.class).filter(each -> !(each instanceof LocationConstraint))
                .flatMap(each -> each.resources().stream()).collect(Collectors.toSet());
        devices = facts.topology().fenceDevices().map(Primitive::name).filter(each -> !constrained.contains(each))
                .collect(Collectors.toSet());
        targets = facts.nodes().all().stream().filter(node -> node.kind() != Node.Kind.GUEST).toList();
        units = Services.of(facts).units().stream().filter(unit -> unit.members().stream().anyMatch(expected::runs)).toList();
        services = units.stream().map(Services.Unit::name).toList();
        capacity = new SpareCapacity(facts, units.stream().map(Services.Unit::resource).toList());
        IntStream.range(0, services.size()).forEach(i -> serviceNumbers.putIfAbsent(services.get(i), i));
        equivalents = EquivalentFailures.of(whatIf);
        unfenceable = new UnfenceableNodes(facts, start, targets);
    }

    private boolean decides(Part part) {
        return switch (part.aspect()) {
            case SUPPLY, POWER -> false;
            case CONTROLLER, PORT, LINK, SWITCHES, API -> true;
            case WHOLE -> facts.topology().find(part.element()).filter(element -> element instanceof Site || element instanceof Rack).isEmpty();
        };
    }

    List<Node> targets() {
        return targets;
    }

    List<String> services() {
        return services;
    }

    int distinct() {
        return known.size();
    }

    /// Of no failure at all.
    Effect atRest() {
        return compute(new BitSet());
    }

    Effect of(BitSet failed) {
        BitSet dead = facts.faultTree().dead(failed);
        BitSet key = (BitSet) dead.clone();
        key.and(deciding);
        return known.computeIfAbsent(key, _ -> compute(failed));
    }

    private Effect compute(BitSet failed) {
        Outage outage = facts.faultTree().outage(failed);
        FencingPlan plan = whatIf.plan(outage);
        Lazy<Outcome> outcome = new Lazy<>(() -> whatIf.next(start, outage.failed().stream().<Event>map(Event.Fail::new).toList()));
        Lazy<Prediction> prediction = new Lazy<>(() -> predict(plan, outcome));
        boolean mayHang = plan.warnings().stream()
                .anyMatch(each -> each instanceof Warning.StorageWaits || each instanceof Warning.LocksAwaitFencing);
        boolean usesOutcome = needsOutcome || mayHang || equivalents.mayCutPaths(plan);
        boolean isTimed = detail == Detail.TIMES && failed.cardinality() == 1;
        BitSet lost;
        if (usesOutcome || isTimed) {
            lost = transfer(usesOutcome ? prediction.get().loss() : prediction.get().unplaced(), plan.situation());
        } else {
            lost = lost(plan.situation());
        }
        BitSet endangered = new BitSet();
        Map<String, Integer> spare = Map.of();
        if (detail != Detail.SERVICES && plan.isQuorate()) {
            int winner = plan.winner().getAsInt();
            List<Node> nodes = whatIf.fencingStage().nodes(plan.membership().partitions().get(winner));
            endangered = unfenceable.after(outage, nodes, plan.membership().votes().get(winner));
            spare = capacity.of(nodes, lost,
                    () -> usesOutcome ? outcome.get().decision().assignment() : whatIf.place(start, plan.situation()));
        }
        List<String> stuck = plan.duties().stream().filter(duty -> !duty.isPossible()).map(duty -> duty.target().name()).toList();
        return new Effect(plan.isQuorate(), endangered, stuck, lost, usesOutcome ? prediction.get().unavailable() : Map.of(), spare,
                isTimed ? Optional.of(prediction.get().times()) : Optional.empty());
    }

    /// The reason why a service is unavailable contains names, so such a prediction is not shared.
    private Prediction predict(FencingPlan plan, Lazy<Outcome> outcome) {
        Lazy<Prediction> own = new Lazy<>(() -> summary(plan, outcome.get()));
        return equivalents.outcomeKey(plan).map(key -> predicted.computeIfAbsent(key, _ -> own).get())
                .filter(shared -> shared.unavailable().isEmpty()).orElseGet(own);
    }

    private Prediction summary(FencingPlan plan, Outcome outcome) {
        ServiceImpact impact = ServiceImpact.of(whatIf, outcome);
        Map<String, String> unavailable = new LinkedHashMap<>();
        impact.results().forEach(result -> result.cause().ifPresent(cause -> unavailable.put(result.name(), cause.reason())));
        Footprint footprint = equivalents.footprint(plan.situation());
        return new Prediction(new Loss(footprint, lost(outcome.decision().assignment(), plan.situation().silent())),
                new Loss(footprint, lost(impact.results())), unavailable, RecoveryTimes.of(outcome, impact));
    }

    private BitSet lost(Situation situation) {
        // a stopped device changes the balance of the nodes, which matters where a move can block or displace a service
        Situation asked = equivalents.isLoose() && (situation.stuck().isEmpty() || !situation.quorum())
                ? situation.without(devices) : situation;
        Lazy<Loss> own = new Lazy<>(() -> new Loss(equivalents.footprint(asked), lost(whatIf.place(start, asked), asked.silent())));
        return transfer(placed.computeIfAbsent(equivalents.placementKey(asked), _ -> own).get(), asked);
    }

    /// Returns the corresponding services of an equivalent situation.
    private BitSet transfer(Loss simulated, Situation situation) {
        Footprint footprint = equivalents.footprint(situation);
        return simulated.services().stream().map(service -> number(simulated.footprint().counterpart(services.get(service), footprint)))
                .collect(BitSet::new, BitSet::set, BitSet::or);
    }

    private int number(String service) {
        return Objects.requireNonNull(serviceNumbers.get(service), service);
    }

    private BitSet lost(Assignment assignment, Set<String> silent) {
        ActiveMembers active = new ActiveMembers(start.running().problem());
        assignment.places().forEach((instance, placed) -> {
            if (placed.runs() && !silent.contains(instance)) {
                active.add(instance, placed.role() == Role.PROMOTED);
            }
        });
        return numbers(unit -> !active.missing(unit, expected).isEmpty());
    }

    private BitSet lost(List<ServiceResult> results) {
        Set<String> names = results.stream().filter(each -> each.isDown() && each.cause().isEmpty()).map(ServiceResult::name)
                .collect(Collectors.toSet());
        return numbers(unit -> names.contains(unit.name()));
    }

    /// Returns the services that are stopped or unavailable, by number.
    IntStream down(Effect effect) {
        return IntStream.concat(effect.lost().stream(), effect.unavailable().keySet().stream().mapToInt(services::indexOf));
    }

    private BitSet numbers(Predicate<Services.Unit> which) {
        BitSet numbers = new BitSet();
        for (int i = 0; i < units.size(); i++) {
            numbers.set(i, which.test(units.get(i)));
        }
        return numbers;
    }

    SweepResult.Failure described(List<Part> failed, Effect effect) {
        return new SweepResult.Failure(failed, effect.quorate(), effect.stuck(), effect.lost().stream().mapToObj(services::get).toList(),
                effect.unavailable(), effect.spare(), effect.times().filter(_ -> failed.size() == 1));
    }
}
