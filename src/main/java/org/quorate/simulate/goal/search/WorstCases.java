package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Endpoint;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.MissingFact;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.whatif.Predictions;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Simulates each failure of a kind as if every missing fact had its worst answer. If a service then misses its goal, it finds the
/// facts that decide this. Safe for several threads.
final class WorstCases {

    /// Of more failures, the dependencies are named without simulating each one alone.
    private static final int MOST_EXPLAINED = 6;
    /// More dependencies of one sort are simulated together.
    private static final int MOST_SEPARATE = 4;

    /// Missing facts whose worst answers together make a service miss its goal after one failure.
    ///
    /// @param needsAll whether no part of them is enough
    record Threat(List<PossibleDependency> dependencies, boolean needsAll, Outage outage) {
    }

    /// @param misses the trials with the worst answers; none if the requirement holds whatever the answers are
    record Result(Requirement requirement, List<GoalTrial> misses, SearchExtent extent) {
    }

    private record Origin(GoalFailure failure, Outage outage, List<PossibleDependency> dependencies) {
    }

    private record Variant(boolean duringMaintenance, SearchLimits limits) {
    }

    private record Simulation(List<String> preparation, List<Event> events) {
    }

    private record Sort(MissingFact fact, Optional<Class<?>> type) {
    }

    private final SearchContext context;
    private final FailureKind kind;
    private final Map<GoalFailure, Origin> origins = new LinkedHashMap<>();
    private final Lazy<Set<Part>> membershipPorts = new Lazy<>(this::findMembershipPorts);
    private final Map<Variant, Lazy<KindSearch>> searches = new ConcurrentHashMap<>();
    private final Map<List<String>, Lazy<ClusterCondition>> states = new ConcurrentHashMap<>();
    private final Map<Simulation, Lazy<Map<String, ServiceEffect>>> effects = new ConcurrentHashMap<>();

    WorstCases(SearchContext context, FailureKind kind, List<PossibleDependency> possible) {
        this.context = context;
        this.kind = kind;
        PossibleGateways gateways = new PossibleGateways(context.whatIf().facts());
        boolean isHardware = kind != FailureKind.CRASH && (!possible.isEmpty() || gateways.exist());
        Map<ElementId, BitSet> byCandidate = isHardware ? positionsByCandidate(possible) : Map.of();
        for (GoalFailure failure : isHardware ? context.failures().of(kind, context.whatIf().running()) : List.<GoalFailure>of()) {
            Outage outage = outage(failure);
            BitSet concerned = new BitSet();
            outage.dead().stream().filter(byCandidate::containsKey).forEach(element -> concerned.or(byCandidate.get(element)));
            List<PossibleDependency> following = concerned.stream().mapToObj(possible::get).filter(each -> each.mayFollow(outage)).toList();
            // A node that drops out of the cluster is fenced, and its services recover. Losing only its other ports can be worse.
            List<PossibleDependency> asMembers =
                    following.stream().filter(each -> each.losses().stream().noneMatch(this::isMembershipPort)).toList();
            for (List<PossibleDependency> answer : gateways.after(outage)) {
                add(failure, outage, Stream.concat(following.stream(), answer.stream()).toList());
                add(failure, outage, Stream.concat(asMembers.stream(), answer.stream()).toList());
            }
        }
    }

    private void add(GoalFailure failure, Outage outage, List<PossibleDependency> dependencies) {
        if (!dependencies.isEmpty()) {
            origins.put(context.failures().failure(kind, events(failure, dependencies)), new Origin(failure, outage, dependencies));
        }
    }

    private boolean isMembershipPort(Part part) {
        return part.aspect() == Part.Aspect.PORT && membershipPorts.get().contains(part);
    }

    /// Returns the ports that carry Corosync or the connection to a remote node.
    private Set<Part> findMembershipPorts() {
        Facts facts = context.whatIf().facts();
        List<Endpoint> ends = new ArrayList<>();
        for (Node node : facts.nodes().clusterNodes()) {
            Flows.of(facts).membership(node, node).forEach(link -> ends.add(link.source()));
        }
        for (Node holder : facts.nodes().clusterNodes().stream().limit(1).toList()) {
            facts.remotes().forEach(remote -> ends.addAll(Flows.of(facts).remoteConnection(holder, remote).destinations()));
        }
        return ends.stream().flatMap(end -> end.attachments().stream()).flatMap(each -> each.ports().stream()).collect(Collectors.toSet());
    }

    private static Map<ElementId, BitSet> positionsByCandidate(List<PossibleDependency> possible) {
        Map<ElementId, BitSet> positions = new HashMap<>();
        for (int i = 0; i < possible.size(); i++) {
            for (ElementId candidate : possible.get(i).candidates()) {
                positions.computeIfAbsent(candidate, _ -> new BitSet()).set(i);
            }
        }
        return positions;
    }

    /// The VMs that the cluster manages are still off when it starts.
    private Outage outage(GoalFailure failure) {
        Facts facts = context.whatIf().facts();
        if (kind != FailureKind.COLD_START) {
            return context.runner().plan(failure).failures().outage();
        }
        Stream<Part> off = PossibleDependencies.managedVms(facts).stream().map(Part::of);
        return FaultTree.of(facts).outage(Stream.concat(failure.parts().stream(), off).toList());
    }

    private static List<Event> events(GoalFailure failure, Collection<PossibleDependency> dependencies) {
        return Stream.concat(failure.events().stream(), dependencies.stream().flatMap(each -> each.events().stream())).distinct().toList();
    }

    /// Returns the failures whose result a missing fact may change.
    Stream<GoalFailure> failures() {
        return origins.values().stream().map(Origin::failure);
    }

    /// Returns those of some failures after which no partition has quorum if the answers are the worst.
    List<GoalFailure> withoutQuorum(Set<GoalFailure> among) {
        return origins.entrySet().stream().filter(each -> among.contains(each.getValue().failure()))
                .filter(each -> !context.runner().isQuorate(each.getKey())).map(each -> each.getValue().failure()).toList();
    }

    /// @param isAccepted whether the risk of a failure is accepted for the service
    Result of(String service, Requirement requirement, Predicate<GoalFailure> isAccepted, SearchLimits limits) {
        List<GoalTrial> misses = new ArrayList<>();
        SearchExtent extent = SearchExtent.COMPLETE;
        Predicate<GoalFailure> isIgnored = failure -> !origins.containsKey(failure) || isAccepted.test(origins.get(failure).failure());
        for (boolean duringMaintenance : requirement.duringMaintenance() ? List.of(false, true) : List.of(false)) {
            if (!origins.isEmpty() && misses.isEmpty()) {
                KindSearch search = search(new Variant(duringMaintenance, limits));
                KindSearch.Evidence evidence = search.evidence(service, requirement, isIgnored, search.newRepeats());
                evidence.trials().stream().filter(trial -> isThreat(requirement, trial.effect()))
                        .filter(trial -> !isIgnored.test(trial.failure())).forEach(misses::add);
                extent = extent.min(evidence.extent());
            }
        }
        return new Result(requirement, misses, misses.isEmpty() ? extent : SearchExtent.COMPLETE);
    }

    /// Returns the dependencies among which [#threats] chooses, without a simulation.
    Stream<PossibleDependency> suspects(Result result) {
        return result.misses().stream().map(GoalTrial::failure).distinct().flatMap(failure -> origin(failure).dependencies().stream());
    }

    /// Finds the facts that decide the misses, by further simulations. Each miss has at least one threat.
    List<Threat> threats(Result result) {
        List<Threat> threats = new ArrayList<>();
        int explained = 0;
        // After a move, other facts can decide the same failure.
        Set<GoalTrial> ordered = new LinkedHashSet<>(Shortcuts.firstOfEach(result.misses(), GoalTrial::failure));
        ordered.addAll(result.misses());
        for (GoalTrial miss : ordered) {
            Origin origin = origin(miss.failure());
            threats.addAll(explained++ < MOST_EXPLAINED ? explain(miss, origin, result.requirement()) : asBefore(origin, threats));
        }
        return threats;
    }

    private Origin origin(GoalFailure worstCase) {
        return Objects.requireNonNull(origins.get(worstCase));
    }

    /// An answer that makes the result uncertain must not leave the goal met either.
    private static boolean isThreat(Requirement requirement, ServiceEffect effect) {
        return requirement.verdict(effect) == GoalVerdict.NOT_MET || effect.doubt().isPresent();
    }

    private KindSearch search(Variant variant) {
        KindFailures failures = new KindFailures(context, kind == FailureKind.NODES ? FailureKind.HOST : kind, variant.duringMaintenance(),
                List.copyOf(origins.keySet()));
        return searches.computeIfAbsent(variant, _ -> new Lazy<>(() -> new KindSearch(failures, variant.limits(), false))).get();
    }

    /// Names the dependencies that cause a miss alone, and then the smallest sets of the others that do.
    private List<Threat> explain(GoalTrial miss, Origin origin, Requirement requirement) {
        Predicate<List<List<PossibleDependency>>> misses = groups -> {
            List<PossibleDependency> chosen = groups.stream().flatMap(List::stream).toList();
            if (chosen.size() == origin.dependencies().size()) {
                return true; // That is the miss itself.
            }
            List<Event> events = events(origin.failure(), chosen);
            ServiceEffect effect = simulate(new Simulation(miss.preparation(), events)).get(miss.service());
            return effect != null && isThreat(requirement, effect);
        };
        List<Threat> threats = new ArrayList<>();
        List<List<PossibleDependency>> rest = new ArrayList<>();
        for (List<PossibleDependency> group : groups(origin.dependencies())) {
            if (misses.test(List.of(group))) {
                threats.add(new Threat(group, false, origin.outage()));
            } else {
                rest.add(group);
            }
        }
        while (rest.size() > 1 && misses.test(rest)) {
            List<List<PossibleDependency>> needed = new ArrayList<>(rest);
            for (List<PossibleDependency> group : rest) {
                needed.remove(group);
                if (!misses.test(needed)) {
                    needed.add(group);
                }
            }
            threats.add(new Threat(needed.stream().flatMap(List::stream).toList(), true, origin.outage()));
            rest.removeAll(needed);
        }
        return threats;
    }

    private List<List<PossibleDependency>> groups(List<PossibleDependency> dependencies) {
        Map<Sort, List<PossibleDependency>> bySort = new LinkedHashMap<>();
        for (PossibleDependency each : dependencies) {
            Optional<Class<?>> type = context.whatIf().facts().topology().find(each.part().element()).map(Object::getClass);
            bySort.computeIfAbsent(new Sort(each.fact(), type), _ -> new ArrayList<>()).add(each);
        }
        List<List<PossibleDependency>> groups = new ArrayList<>();
        for (List<PossibleDependency> same : bySort.values()) {
            groups.addAll(same.size() > MOST_SEPARATE ? List.of(same) : same.stream().map(List::of).toList());
        }
        return groups;
    }

    /// Names the dependencies that were decisive after another failure, or else all.
    private static List<Threat> asBefore(Origin origin, List<Threat> known) {
        Set<PossibleDependency> present = new HashSet<>(origin.dependencies());
        List<Threat> same = known.stream().map(threat -> new Threat(threat.dependencies(), threat.needsAll(), origin.outage())).distinct()
                .filter(threat -> present.containsAll(threat.dependencies())).toList();
        return same.isEmpty() ? List.of(new Threat(origin.dependencies(), false, origin.outage())) : same;
    }

    private Map<String, ServiceEffect> simulate(Simulation simulation) {
        ClusterCondition state = states.computeIfAbsent(simulation.preparation(), words -> new Lazy<>(() -> after(words))).get();
        return effects.computeIfAbsent(simulation,
                _ -> new Lazy<>(() -> context.effects().of(state, context.failures().failure(kind, simulation.events())))).get();
    }

    private ClusterCondition after(List<String> preparation) {
        WhatIf whatIf = context.whatIf();
        try {
            return preparation.isEmpty() ? whatIf.running()
                    : Predictions.of(whatIf).play(whatIf.words().instants(preparation.stream().map(List::of).toList())).getLast().after();
        } catch (UnclearEventException unreadable) {
            throw new IllegalStateException("A trial does not replay.", unreadable);
        }
    }
}
