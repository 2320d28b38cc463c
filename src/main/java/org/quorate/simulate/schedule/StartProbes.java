package org.quorate.simulate.schedule;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.CibBoolean;
import org.quorate.simulate.schedule.Location.Discovery;

/// Counts the probes of all transitions from the start of the whole cluster until it is stable.
///
/// Source: lib/pacemaker/pcmk_sched_probes.c (`pcmk__probe_rsc_on_node`)
///
/// @param byNode the count for each node that runs a probe
public record StartProbes(Map<String, Integer> byNode) {

    public static StartProbes of(Startup start) {
        SchedulingProblem problem = start.state().problem();
        Map<String, Integer> counts = new LinkedHashMap<>();
        if (areDisabled(problem)) {
            return new StartProbes(Map.of());
        }
        Map<String, Set<String>> startedFirst = startedWithGuests(problem);
        List<Item> atFirst = candidates(problem).stream().filter(item -> !waitsForContainer(item, start, startedFirst)).toList();
        // Guest nodes are probed in a later transition, when rules can match their names.
        List<Item> later = candidates(problem.in(start.state()));
        for (SchedulerNode node : problem.nodes) {
            if (runsProbes(start, node)) {
                boolean isGuest = node.kind() == Node.Kind.GUEST;
                Set<String> known = isGuest ? startedFirst.getOrDefault(node.name(), Set.of()) : Set.of();
                long count =
                        (isGuest ? later : atFirst).stream().filter(item -> isProbed(item, node) && !known.contains(key(item))).count();
                if (count > 0) {
                    counts.put(node.name(), (int) count);
                }
            }
        }
        return new StartProbes(Collections.unmodifiableMap(counts));
    }

    public long total() {
        return byNode.values().stream().mapToLong(Integer::longValue).sum();
    }

    public int on(String node) {
        return byNode.getOrDefault(node, 0);
    }

    /// Whether Pacemaker probes a primitive on a remote node as soon as that node is online.
    public static boolean includes(SchedulingProblem problem, String primitive, String remoteNode) {
        return !areDisabled(problem) && problem.node(remoteNode).filter(node -> !isDiscoveryDisabled(problem, node)).stream()
                .anyMatch(node -> problem.instances(primitive).stream().flatMap(id -> problem.item(id).stream())
                        .anyMatch(item -> isProbed(item, node)));
    }

    /// Whether a resource has yet to be probed on an online node.
    static boolean areDue(ClusterState state, SchedulerNode node) {
        SchedulingProblem problem = state.problem();
        if (areDisabled(problem) || isDiscoveryDisabled(problem, node)) {
            return false;
        }
        Set<String> known = new HashSet<>();
        problem.items.stream().filter(item -> state.activity(item).knownOn().contains(node.index())).forEach(item -> known.add(key(item)));
        return candidates(problem).stream().anyMatch(item -> isProbed(item, node) && !known.contains(key(item)));
    }

    static boolean areDisabled(SchedulingProblem problem) {
        return problem.options.value("enable-startup-probes").filter(CibBoolean::isFalse).isPresent();
    }

    private static boolean isDiscoveryDisabled(SchedulingProblem problem, SchedulerNode node) {
        return CibBoolean.isFalse(node.attributes().getOrDefault("resource-discovery-enabled", "true"))
                && (problem.options.fencing() || node.kind() == Node.Kind.GUEST);
    }

    static boolean runsProbes(Startup start, SchedulerNode node) {
        if (!node.isRemote()) {
            return node.usable();
        }
        SchedulingProblem problem = start.state().problem();
        Item connection = problem.connections[node.index()];
        return !isDiscoveryDisabled(problem, node) && connection != null && !start.state().activity(connection).nodes().isEmpty();
    }

    /// A resource that starts in the same transition as its guest node is not probed there.
    private static Map<String, Set<String>> startedWithGuests(SchedulingProblem problem) {
        Map<String, Set<String>> started = new HashMap<>();
        if (problem.nodes.stream().anyMatch(node -> node.kind() == Node.Kind.GUEST)) {
            Scheduler.assign(problem, ClusterState.fresh(problem)).places().forEach((instance, placed) -> placed.runsOn().ifPresent(
                    node -> problem.item(instance).ifPresent(item -> started.computeIfAbsent(node, _ -> new HashSet<>()).add(key(item)))));
        }
        return started;
    }

    /// The connection of a bundle replica is probed only after its container has started.
    private static boolean waitsForContainer(Item item, Startup start, Map<String, Set<String>> startedFirst) {
        Item container = item.container;
        return item.connection && item.isBundled() && container != null && start.state().activity(container).nodes().isEmpty()
                && startedFirst.values().stream().noneMatch(started -> started.contains(container.id));
    }

    /// One instance represents an anonymous clone.
    static List<Item> candidates(SchedulingProblem problem) {
        Map<String, Item> items = new LinkedHashMap<>();
        problem.items.stream().filter(item -> item.isPrimitive() && !item.orphan && (item.container == null || item.connection))
                .forEach(item -> items.putIfAbsent(key(item), item));
        return List.copyOf(items.values());
    }

    private static String key(Item item) {
        return item.isInAnonymousClone() && !item.isBundled() ? item.base : item.id;
    }

    static boolean isProbed(Item item, SchedulerNode node) {
        if ((node.isRemote() && (item.fenceDevice || item.connection))
                || (node.kind() == Node.Kind.GUEST && item.guestConnection() != null)) {
            return false;
        }
        if (item.isBundled() && item.top().variant == Variant.CLONE) {
            return node.ofBundle() && item.start[node.index()] > 0;
        }
        Discovery discovery = discovery(item, node);
        return item.exclusive || item.top().exclusive ? discovery == Discovery.EXCLUSIVE : discovery != Discovery.NEVER;
    }

    private static Discovery discovery(Item item, SchedulerNode node) {
        Discovery strongest = node.ofBundle() ? Discovery.NEVER : Discovery.ALWAYS;
        // The constraints of a bundle do not apply to its connections.
        for (Item owner = item; owner != null && !(item.connection && owner.variant == Variant.BUNDLE); owner = owner.parent) {
            for (Location location : owner.locations) {
                if (location.discovery().compareTo(strongest) > 0 && location.scores()[node.index()] != Scores.ABSENT
                        && (location.role() == Role.UNKNOWN || location.role() == item.targetRole)) {
                    strongest = location.discovery();
                }
            }
        }
        return strongest;
    }
}
