package org.quorate.simulate.whatif.reach;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FencePaths;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flow.Purpose;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.paths.Route;
import org.quorate.analysis.paths.Routes;
import org.quorate.model.Primitive;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Lists the cut flows of an outcome. It omits the flows of nodes that are down, except those that fence them.
public final class CutFlows {

    private final Facts facts;
    private final ClusterCondition after;
    private final Outage outage;
    private final Map<Flow, CutFlow> found = new LinkedHashMap<>();

    public CutFlows(Facts facts, ClusterCondition after) {
        this.facts = facts;
        this.after = after;
        outage = after.outage(facts);
    }

    /// Adds the flows of an instance on its nodes before and after the events.
    public void addInstance(String instance, List<String> nodeNames) {
        if (!(facts.resources().find(Assignment.resource(instance)).orElse(null) instanceof Primitive primitive)) {
            return;
        }
        List<Node> nodes = running(nodeNames.stream());
        List<Route> routes = new ArrayList<>();
        for (Node node : nodes) {
            routes.addAll(Reach.of(facts).routes(instance, node.name(), after.placement()));
            after.replication().states().stream().filter(state -> state.resource().equals(primitive.name()))
                    .flatMap(state -> running(state.members().stream().sorted()).stream()).filter(peer -> !peer.equals(node))
                    .forEach(peer -> Flows.of(facts).replication(primitive, node, peer).map(this::route).ifPresent(routes::add));
        }
        if (nodes.size() == 2) {
            Flows.of(facts).liveMigration(primitive, nodes.getFirst(), nodes.getLast()).forEach(flow -> routes.add(route(flow)));
        }
        routes.removeIf(
                route -> route.flow().purpose() == Purpose.REMOTE_CONNECTION && running(Stream.of(route.flow().subject())).isEmpty());
        routes.forEach(route -> add(primitive.name(), route, () -> CutText.of(facts).chain(primitive, route, outage)));
    }

    /// Adds the flows of a resource on its present nodes, and then on each other node where it may run.
    public void addEligibleNodes(Primitive primitive) {
        Stream<String> present =
                after.running().problem().instances(primitive.name()).stream().map(after.placement()::get).filter(Objects::nonNull);
        Stream.concat(present, Flows.of(facts).places(primitive).stream().map(Node::name)).distinct()
                .forEach(node -> addInstance(primitive.name(), List.of(node)));
    }

    /// Adds the flows of the devices that failed to fence a node.
    public void addFencing(String target, List<String> devices) {
        facts.nodes().find(target).ifPresent(node -> devices.stream().flatMap(name -> facts.fencing().device(name).stream())
                .forEach(device -> FencePaths.of(facts).executors(device).stream()
                        .filter(executor -> after.up().contains(executor.name()) && !executor.equals(node))
                        .forEach(executor -> Flows.of(facts).fencing(executor, device, node).ifPresent(flow -> add(device.name(), flow)))));
    }

    /// Adds the flows of Corosync, SBD and the disks of unmanaged VMs.
    public void addNodes() {
        List<Node> members = facts.nodes().clusterNodes().stream().filter(outage::works).toList();
        for (int i = 0; i < members.size(); i++) {
            Node node = members.get(i);
            members.stream().skip(i + 1L).flatMap(peer -> Flows.of(facts).membership(node, peer).stream())
                    .forEach(flow -> add(node.name(), flow));
            Flows.of(facts).quorumDevice(node).ifPresent(flow -> add(node.name(), flow));
            facts.sbd().disks().value().orElse(List.of()).forEach(disk -> add(node.name(), Flows.of(facts).sbd(node, disk)));
        }
        facts.topology().all(VirtualMachine.class).filter(vm -> vm.host().filter(outage::works).isPresent())
                .forEach(vm -> Flows.of(facts).disks(vm).forEach(flow -> add(vm.name(), flow)));
    }

    public List<CutFlow> all() {
        return List.copyOf(found.values());
    }

    private List<Node> running(Stream<String> names) {
        return names.distinct().flatMap(name -> facts.nodes().find(name).stream()).filter(outage::works).toList();
    }

    private Route route(Flow flow) {
        return Routes.of(facts).of(flow, after.placement());
    }

    private void add(String user, Flow flow) {
        Route route = route(flow);
        add(user, route, () -> CutText.of(facts).chain(user, route, outage));
    }

    private void add(String user, Route route, Supplier<String> reason) {
        if (!route.isOpen(outage)) {
            found.computeIfAbsent(route.flow(), _ -> new CutFlow(user, route, route.state(outage), reason.get()));
        }
    }
}
