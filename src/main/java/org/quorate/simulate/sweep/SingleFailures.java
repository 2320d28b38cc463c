package org.quorate.simulate.sweep;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.faults.KnownFaults;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.work.Lazy;
import org.quorate.analysis.work.LongWork;
import org.quorate.simulate.sweep.SweepResult.Failure;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Predictions;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.impact.ActiveMembers;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.membership.HostedQnetd;
import org.quorate.simulate.whatif.reach.Availability;
import org.quorate.simulate.whatif.reach.Unavailable;

/// Keeps the result of each failure in one start state. [Equivalent failures][EquivalentFailures] share a simulation. Safe for
/// several threads.
public final class SingleFailures {

    /// @param demand      the utilization that is placed on the cluster nodes
    /// @param stranded    the remote nodes that only the scheduler finds must be fenced, and that the plan therefore lacks
    /// @param isShareable whether it holds for equivalent failures. Reasons and doubts contain names, so they prevent that
    private record Simulation(Footprint footprint, List<String> lost, Map<String, String> unavailable, Map<String, ServiceEffect> effects,
            Map<String, Integer> demand, RecoveryTimes times, List<FencingOutcome> stranded, boolean isShareable,
            boolean isQuorate) {
    }

    /// The first failure with each outcome. Threads race for that, but a later search must ask for the same kept predictions.
    private record Representatives(Map<EquivalentFailures.OutcomeKey, List<Event>> byKey) {
    }

    private final WhatIf whatIf;
    private final Representatives representatives;
    private final List<Services.Unit> units;
    private final Map<String, Integer> positions = new LinkedHashMap<>();
    /// A failure does not count as the cause of these.
    private final Set<Unavailable> brokenAtStart;
    private final EffectReader reader;
    private final SpareCapacity capacity;
    private final EquivalentFailures equivalents;
    private final Map<List<Event>, FencingPlan> plans = new ConcurrentHashMap<>();
    private final Map<List<Event>, Lazy<Failure>> results = new ConcurrentHashMap<>();
    private final Map<EquivalentFailures.OutcomeKey, Lazy<Simulation>> shared = new ConcurrentHashMap<>();

    private SingleFailures(WhatIf whatIf) {
        this.whatIf = whatIf;
        ActiveMembers running = ActiveMembers.in(whatIf.running());
        units = Services.of(whatIf.facts()).units().stream().filter(unit -> unit.members().stream().anyMatch(running::runs)).toList();
        units.forEach(unit -> positions.putIfAbsent(unit.name(), positions.size()));
        representatives = Predictions.of(whatIf).keep(Representatives.class, () -> new Representatives(new ConcurrentHashMap<>()));
        brokenAtStart = KnownFaults.of(whatIf.facts()).isEmpty() ? Set.of() : Availability.after(whatIf.facts(), whatIf.running()).stream()
                .filter(each -> each.kind() == Unavailable.Kind.FAULT).collect(Collectors.toSet());
        reader = new EffectReader(whatIf);
        capacity = new SpareCapacity(whatIf.facts(), units.stream().map(Services.Unit::resource).toList());
        equivalents = new EquivalentFailures(whatIf);
    }

    /// Returns those of the start state of some facts. They are kept with the facts.
    public static SingleFailures of(Facts facts) {
        return facts.keep(SingleFailures.class, () -> new SingleFailures(WhatIf.of(facts)));
    }

    /// The same for a simulation that can have another start state or engine.
    public static SingleFailures of(WhatIf whatIf) {
        return whatIf == WhatIf.of(whatIf.facts()) ? of(whatIf.facts()) : new SingleFailures(whatIf);
    }

    public WhatIf whatIf() {
        return whatIf;
    }

    public EquivalentFailures equivalents() {
        return equivalents;
    }

    public List<Event> events() {
        return FailureList.of(whatIf.facts()).all(whatIf.running(), false);
    }

    /// Returns the services, guest VMs and supporting resources that run before any failure.
    public List<String> services() {
        return List.copyOf(positions.keySet());
    }

    /// Returns the result of each of the [#events].
    public List<Failure> all() {
        return LongWork.mapInParallel("simulating failures", events(), this::result);
    }

    public Failure result(Event event) {
        return result(List.of(event));
    }

    /// The same for the loss of several nodes, which a goal can require, or for no event.
    public Failure result(List<Event> events) {
        return results.computeIfAbsent(events, _ -> new Lazy<>(() -> simulate(events, plan(events)))).get();
    }

    /// Returns the membership and the fencing, which need no simulation of the recovery.
    public FencingPlan plan(List<Event> events) {
        return plans.computeIfAbsent(events, whatIf::plan);
    }

    /// Returns a result without keeping it.
    Failure simulate(List<Event> events, FencingPlan plan) {
        Footprint footprint = equivalents.footprint(plan);
        Lazy<Simulation> own = new Lazy<>(() -> simulation(events, plan, footprint));
        Simulation simulation = equivalents.outcomeKey(plan).map(key -> shared(key, events, own))
                .filter(Simulation::isShareable).orElseGet(own);
        Map<String, ServiceEffect> effects = new HashMap<>();
        if (!equivalents.isUneventful(plan)) {
            simulation.effects().forEach((name, effect) -> effects.put(simulation.footprint().counterpart(name, footprint), effect));
        }
        List<String> lost = counterparts(simulation.lost(), simulation.footprint(), footprint);
        Stream<String> stranded = simulation.stranded().stream().filter(each -> !each.possible()).map(FencingOutcome::node);
        // The recovery can stop a qnetd host that depends on the cluster.
        boolean isQuorate = HostedQnetd.of(whatIf.facts()).exists() ? simulation.isQuorate() : plan.isQuorate();
        return new Failure(events, isQuorate, Stream.concat(stuck(plan).stream(), stranded).toList(), lost, simulation.unavailable(),
                capacity.of(survivors(plan), lost, simulation.demand()), Optional.of(simulation.times()), effects);
    }

    private Simulation shared(EquivalentFailures.OutcomeKey key, List<Event> events, Lazy<Simulation> own) {
        return shared.computeIfAbsent(key, _ -> new Lazy<>(() -> {
            List<Event> first = representatives.byKey().computeIfAbsent(key, _ -> events);
            boolean isOther = !first.equals(events) && equivalents.outcomeKey(plan(first)).equals(Optional.of(key));
            return isOther ? simulation(first, plan(first), equivalents.footprint(plan(first))) : own.get();
        })).get();
    }

    private Simulation simulation(List<Event> events, FencingPlan plan, Footprint footprint) {
        Outcome outcome = Predictions.of(whatIf).next(whatIf.running(), events);
        ServiceImpact impact = ServiceImpact.of(whatIf, outcome);
        List<String> lost = new ArrayList<>();
        Map<String, String> unavailable = new LinkedHashMap<>();
        for (Services.Unit unit : impact.results().units(ServiceEffect::isDown)) {
            Optional<Unavailable> cause = impact.results().cause(unit);
            cause.filter(each -> !brokenAtStart.contains(each)).ifPresent(each -> unavailable.put(unit.name(), each.reason()));
            if (cause.isEmpty() && positions.containsKey(unit.name())) {
                lost.add(unit.name());
            }
        }
        Map<String, ServiceEffect> effects = reader.of(outcome, impact.results());
        List<FencingOutcome> stranded = outcome.fenced().stream().filter(each -> isStranded(each, plan, outcome)).toList();
        boolean isShareable = stranded.isEmpty() && unavailable.isEmpty() && effects.values().stream().allMatch(effect -> effect.doubt()
                .isEmpty())
                && Collections.disjoint(equivalents.abandonedNodes(plan), outcome.after().placement().values());
        return new Simulation(footprint, lost, unavailable, effects, capacity.demand(() -> outcome.decision().assignment()),
                RecoveryTimes.of(outcome, impact), stranded, isShareable, outcome.isQuorate());
    }

    private static boolean isStranded(FencingOutcome fencing, FencingPlan plan, Outcome outcome) {
        return outcome.decision().problem().isConnection(fencing.node()) && outcome.decision().first().fenced().contains(fencing.node())
                && !plan.situation().isAbsent(fencing.node());
    }

    /// Returns the corresponding services of an equivalent failure, in the order of the design.
    List<String> counterparts(List<String> services, Footprint from, Footprint to) {
        return services.stream().map(name -> from.counterpart(name, to)).sorted(Comparator.comparing(positions::get)).toList();
    }

    List<Services.Unit> units() {
        return units;
    }

    SpareCapacity capacity() {
        return capacity;
    }

    /// Returns the nodes of the partition that continues.
    List<Node> survivors(FencingPlan plan) {
        return plan.isQuorate() ? whatIf.fencingStage().nodes(plan.membership().partitions().get(plan.winner().getAsInt())) : List.of();
    }

    static List<String> stuck(FencingPlan plan) {
        return plan.duties().stream().filter(duty -> !duty.isPossible()).map(duty -> duty.target().name()).toList();
    }
}
