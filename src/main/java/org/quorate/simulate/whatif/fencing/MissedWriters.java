package org.quorate.simulate.whatif.fencing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.analysis.fencing.effect.FenceEffect;
import org.quorate.analysis.fencing.effect.FenceEffects;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.interfaces.NodeMachines;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.whatif.fencing.FencingPlan.Duty;
import org.quorate.simulate.whatif.outage.Failures;
import org.quorate.simulate.whatif.state.Warning;

/// Finds the resources that keep running or writing on nodes whose fencing reports success. A failed node may only hang, so it counts
/// as stopped only if its host has lost power.
record MissedWriters(Facts facts, Failures failures) {

    /// Returns one warning for each reason.
    List<Warning> after(List<Duty> duties) {
        FenceEffects effects = FenceEffects.of(facts);
        Map<FenceEffect.Misses, Map<String, List<String>>> missed = new LinkedHashMap<>();
        for (Duty duty : duties) {
            if (!duty.isPossible() || duty.cause().isReset()) {
                continue;
            }
            Node node = duty.target();
            List<String> level = duty.outlook().devices();
            switch (effects.on(node, level)) {
                case FenceEffect.Stops _ -> {
                }
                case FenceEffect.Misses miss -> missed.computeIfAbsent(miss, _ -> new LinkedHashMap<>()).put(node.name(), running(duty));
                case FenceEffect.CutsStorage storage -> {
                    List<String> running = effects.writersDespite(storage).isEmpty() ? List.of() : running(duty);
                    List<FenceEffects.Writer> writers =
                            effects.writersDespite(storage).stream().filter(each -> running.contains(each.resource().name())).toList();
                    if (!writers.isEmpty()) {
                        missed.computeIfAbsent(new FenceEffect.Misses(Verdict.Cause.OTHER_DISK, FenceEffects.uncut(level, writers)),
                                _ -> new LinkedHashMap<>()).put(node.name(), writers.stream().map(each -> each.resource().name()).toList());
                    }
                }
            }
        }
        return warnings(missed);
    }

    /// Returns the warnings for the guest nodes that count as fenced, because their VM or its host has failed.
    List<Warning> ofGuests(List<Duty> duties) {
        Map<FenceEffect.Misses, Map<String, List<String>>> missed = new LinkedHashMap<>();
        for (Node node : NodeMachines.of(facts).misaddressed()) {
            if (node.kind() == Node.Kind.GUEST && isFenced(node, duties)) {
                FenceEffects.of(facts).missOfGuest(node).ifPresent(miss -> missed.put(miss, Map.of(node.name(), runningOn(node.name()))));
            }
        }
        return warnings(missed);
    }

    private boolean isFenced(Node guest, List<Duty> duties) {
        Optional<String> vm = failures.condition().running().problem().container(guest.name());
        Optional<String> host = vm.map(failures.condition().placement()::get);
        return vm.filter(failures.crashed()::contains).isPresent()
                || duties.stream().anyMatch(duty -> duty.isPossible() && host.equals(Optional.of(duty.target().name())));
    }

    private static List<Warning> warnings(Map<FenceEffect.Misses, Map<String, List<String>>> missed) {
        List<Warning> warnings = new ArrayList<>();
        missed.forEach((miss, byNode) -> warnings.add(new Warning.FencingMissed(List.copyOf(byNode.keySet()), miss.cause(), miss.reason(),
                byNode.values().stream().flatMap(List::stream).distinct().toList())));
        return warnings;
    }

    private List<String> running(Duty duty) {
        boolean hasLostPower = Endpoints.of(facts).of(duty.target()).host().flatMap(host -> failures.outage().cause(Part.of(host)))
                .isPresent();
        return hasLostPower || duty.cause() == FencingPlan.Cause.UNSEEN ? List.of() : runningOn(duty.target().name());
    }

    /// Returns the primitives and bundles on a node and in its guests. An unpromoted instance competes with no other one.
    private List<String> runningOn(String node) {
        ClusterState state = failures.condition().running();
        SchedulingProblem problem = state.problem();
        Map<String, String> placement = failures.condition().placement();
        Set<String> names = new TreeSet<>();
        placement.forEach((instance, place) -> {
            boolean isThere = place.equals(node) || problem.container(place).map(placement::get).filter(node::equals).isPresent();
            if (isThere && problem.isWorkload(instance) && (!problem.isPromotable(instance) || state.isPromoted(instance, place))) {
                names.add(problem.owner(instance));
                problem.replicaOf(instance).ifPresent(replica -> names.add(replica.bundle()));
            }
        });
        return List.copyOf(names);
    }
}
