package org.quorate.simulate.whatif.outage;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Endpoint;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Outage;
import org.quorate.model.Primitive;
import org.quorate.model.VirtualMachine;

/// The objects that work in a running cluster, but cannot start after a total power loss, because they wait for themselves.
///
/// @param nodes     the cluster nodes whose VM, disks or SBD disks only the cluster provides
/// @param resources those whose storage is served by themselves, or by a resource that starts after them
public record StartCircles(List<Node> nodes, List<Primitive> resources) {

    public static StartCircles of(Facts facts) {
        return facts.keep(StartCircles.class, () -> new StartCircles(
                facts.nodes().clusterNodes().stream().filter(node -> needsRunningCluster(facts, node)).toList(), waiting(facts)));
    }

    public List<String> names() {
        return Stream.concat(nodes.stream().map(Node::name), resources.stream().map(Primitive::name)).toList();
    }

    private static boolean needsRunningCluster(Facts facts, Node node) {
        Outage none = FaultTree.of(facts).outage(List.of());
        FenceAvailability usual = FenceAvailability.of(facts);
        boolean lacksSbdDisks =
                facts.sbd().isRunning() && usual.keepsUp(node, none) && !usual.withPlacement(Map.of()).keepsUp(node, none);
        boolean lacksDisks = facts.topology().find(node.machine(), VirtualMachine.class).stream()
                .flatMap(vm -> Flows.of(facts).disks(vm).stream()).anyMatch(StartCircles::isServedByCluster);
        return lacksSbdDisks || lacksDisks || Endpoints.of(facts).of(node).resource().isPresent();
    }

    private static boolean isServedByCluster(Flow flow) {
        return flow.purpose() == Flow.Purpose.STORAGE && flow.destinations().stream().allMatch(copy -> copy.resource().isPresent());
    }

    /// Removes the users of the cluster's own storage that can start, until only those remain that wait for each other.
    private static List<Primitive> waiting(Facts facts) {
        Map<Primitive, List<Flow>> users = new LinkedHashMap<>();
        for (Node node : facts.nodes().all().stream().limit(1).toList()) {
            for (Primitive primitive : facts.topology().all(Primitive.class).toList()) {
                List<Flow> served = Flows.of(facts).of(primitive, node).stream().filter(StartCircles::isServedByCluster).toList();
                if (!served.isEmpty()) {
                    users.put(primitive, served);
                }
            }
        }
        int count;
        do {
            count = users.size();
            List<Primitive> waiting = List.copyOf(users.keySet());
            Map<Primitive, Boolean> startsByServer = new HashMap<>();
            Predicate<Endpoint> starts = copy -> startsByServer.computeIfAbsent(copy.resource().orElseThrow(),
                    server -> waiting.stream().noneMatch(user -> user.equals(server) || facts.startOrder().isBefore(user, server)));
            users.values().removeIf(flows -> flows.stream().allMatch(flow -> flow.destinations().stream().anyMatch(starts)));
        } while (users.size() < count);
        return List.copyOf(users.keySet());
    }
}
