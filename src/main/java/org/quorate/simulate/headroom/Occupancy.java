package org.quorate.simulate.headroom;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.membership.PartitionOutcome;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// The load on each host after one failure, before any guest is added.
///
/// @param running      the number of running instances of each resource that needs capacity
/// @param stopped      those resources that run before the failure and not after it
/// @param overcommitted whether any of them is stopped for lack of capacity
/// @param available    the hosts that can start resources
/// @param used         by node and attribute
/// @param moved        the part of that which ran on another node before
record Occupancy(Loss.Case failure, Map<String, Long> running, List<String> stopped, boolean overcommitted,
        Optional<Headroom.Obstacle> obstacle, Set<String> up, Set<String> available, Map<String, Map<String, Long>> used,
        Map<String, Map<String, Long>> moved) {

    static Occupancy of(Hosting hosting, WhatIf whatIf, Loss.Case failure) {
        Outcome outcome = whatIf.play(failure.steps()).getLast();
        ClusterCondition after = outcome.after();
        Map<String, Map<String, Long>> used = new HashMap<>();
        Map<String, Map<String, Long>> moved = new HashMap<>();
        after.placement().forEach((instance, node) -> hosting.demands().getOrDefault(Assignment.resource(instance), Map.of())
                .forEach((attribute, amount) -> {
                    used.computeIfAbsent(node, _ -> new HashMap<>()).merge(attribute, (long) amount, Long::sum);
                    if (!node.equals(whatIf.running().placement().get(instance))) {
                        moved.computeIfAbsent(node, _ -> new HashMap<>()).merge(attribute, (long) amount, Long::sum);
                    }
                }));
        Map<String, Long> running = instances(after);
        running.keySet().retainAll(hosting.demands().keySet());
        Set<String> before = instances(whatIf.running()).keySet();
        Set<String> lacking = outcome.decision().assignment().places().entrySet().stream()
                .filter(each -> each.getValue().reason().equals(Optional.of(Reason.CAPACITY)))
                .map(each -> Assignment.resource(each.getKey()))
                .collect(Collectors.toSet());
        List<String> stopped = hosting.demands().keySet().stream()
                .filter(name -> !running.containsKey(name) && (before.contains(name) || lacking.contains(name))).toList();
        Set<String> available = outcome.partitions().stream().filter(PartitionOutcome::acts).flatMap(each -> each.nodes().stream())
                .filter(node -> after.up().contains(node) && !after.standby().contains(node) && !after.maintenance().contains(node))
                .collect(Collectors.toSet());
        return new Occupancy(failure, running, stopped, stopped.stream().anyMatch(lacking::contains), obstacle(outcome), after.up(),
                available, used, moved);
    }

    private static Optional<Headroom.Obstacle> obstacle(Outcome outcome) {
        return outcome.partitions().stream().noneMatch(PartitionOutcome::acts) ? Optional.of(Headroom.Obstacle.QUORUM)
                : Optional.of(Headroom.Obstacle.FENCING).filter(_ -> !outcome.after().stuck().isEmpty());
    }

    /// Counts the running instances of each resource.
    static Map<String, Long> instances(ClusterCondition condition) {
        return condition.placement().keySet().stream().filter(instance -> !condition.silent().contains(instance))
                .collect(Collectors.groupingBy(Assignment::resource, HashMap::new, Collectors.counting()));
    }

    boolean isBlocked() {
        return overcommitted || obstacle.isPresent();
    }

    Map<String, Long> usedOn(String node) {
        return used.getOrDefault(node, Map.of());
    }

    /// How many new guests fit if nothing moves.
    long slots(Hosting hosting) {
        return isBlocked() ? 0 : available.stream().mapToLong(node -> hosting.slots(node, usedOn(node))).sum();
    }
}
