package org.quorate.rules.resources;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flows;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.VirtualMachine;
import org.quorate.rules.Problem;
import org.quorate.simulate.quorum.QuorumOutlook;

/// Finds storage that the cluster serves and also needs before it can start the server.
final class StorageLoops {

    private final Facts facts;

    StorageLoops(Facts facts) {
        this.facts = facts;
    }

    Stream<Problem> problems() {
        return facts.nodes().clusterNodes().stream().limit(1).flatMap(node -> Stream.concat(ofResources(node), ofNodes()));
    }

    /// Removes the resources that can start until none is left, or the rest wait for each other.
    private Stream<Problem> ofResources(Node anyNode) {
        Map<Primitive, List<Flow>> waiting = new LinkedHashMap<>();
        facts.topology().all(Primitive.class)
                .forEach(user -> Flows.of(facts).of(user, anyNode).stream().filter(StorageLoops::isServedByCluster)
                        .forEach(flow -> waiting.computeIfAbsent(user, _ -> new ArrayList<>()).add(flow)));
        if (waiting.isEmpty()) {
            return Stream.empty();
        }
        do {
            waiting.values()
                    .forEach(flows -> flows.removeIf(flow -> servers(flow).anyMatch(server -> !waitsFor(server, waiting.keySet()))));
        } while (waiting.values().removeIf(List::isEmpty));
        List<Primitive> servers = waiting.values().stream().flatMap(List::stream).flatMap(StorageLoops::servers).distinct().toList();
        return waiting.entrySet().stream().filter(each -> servers.stream().anyMatch(server -> waitsFor(server, Set.of(each.getKey()))))
                .map(each -> problem(each.getKey().name(), each.getKey().id(), each.getValue().getFirst()));
    }

    private boolean waitsFor(Primitive server, Set<Primitive> users) {
        return users.contains(server) || users.stream().anyMatch(user -> facts.startOrder().isBefore(user, server));
    }

    /// Virtual cluster nodes cannot boot without their disks, and the other nodes need quorum to start the server.
    private Stream<Problem> ofNodes() {
        Map<Node, Flow> waiting = new LinkedHashMap<>();
        facts.nodes().clusterNodes().forEach(node -> facts.topology().find(node.machine(), VirtualMachine.class).stream()
                .flatMap(vm -> Flows.of(facts).disks(vm).stream()).filter(StorageLoops::isServedByCluster)
                .forEach(flow -> waiting.putIfAbsent(node, flow)));
        if (waiting.isEmpty() || (!facts.votes().waitForAll()
                && QuorumOutlook.of(facts).afterLossOf(waiting.keySet().stream().map(Node::name).toList()).isQuorate())) {
            return Stream.empty();
        }
        return waiting.entrySet().stream().map(each -> problem(each.getKey().name(), each.getKey().element(), each.getValue()));
    }

    private static boolean isServedByCluster(Flow flow) {
        return flow.purpose() == Flow.Purpose.STORAGE && flow.destinations().stream().allMatch(each -> each.resource().isPresent());
    }

    private static Stream<Primitive> servers(Flow flow) {
        return flow.destinations().stream().flatMap(each -> each.resource().stream());
    }

    private static Problem problem(String user, ElementId id, Flow flow) {
        Primitive server = servers(flow).findFirst().orElseThrow();
        String message = server.id().equals(id) ? "%s needs storage that it serves itself.".formatted(user)
                : "%s needs storage from %s, which cannot start before %s.".formatted(user, server.name(), user);
        return Problem.of(message, Stream.of(id, server.id()).distinct().toList())
                .because("After a cold start, the storage never becomes available.");
    }
}
