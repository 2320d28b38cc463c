package org.quorate.app.panel.inspector.paths;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.availability.FencePaths;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Route;
import org.quorate.analysis.paths.Routes;
import org.quorate.app.panel.explain.WhyQuestion;
import org.quorate.model.Element;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.Placement;
import org.quorate.simulate.schedule.Assignment;

/// Finds the routes of a node, service or fence device at the placement that the views show.
final class NeededFlows {

    private final Facts facts;
    /// The node of each running instance.
    private final Map<String, String> placement = new LinkedHashMap<>();

    NeededFlows(Facts facts) {
        this.facts = facts;
        Placement.drawn(facts).nodes().forEach((instance, node) -> node.ifPresent(name -> placement.put(instance, name)));
    }

    static boolean appliesTo(Element element, Facts facts) {
        return element instanceof Resource || element instanceof VirtualMachine || node(element, facts).isPresent();
    }

    private static Optional<Node> node(Element element, Facts facts) {
        return facts.nodes().on(element.id())
                .or(() -> facts.nodes().all().stream().filter(node -> node.element().equals(element.id())).findFirst());
    }

    List<Route> of(Element element) {
        Set<Flow> flows = new LinkedHashSet<>();
        node(element, facts).ifPresent(node -> ofNode(node).forEach(flows::add));
        WhyQuestion.resourceOf(List.of(element), facts).flatMap(facts.resources()::find)
                .ifPresent(resource -> withPrerequisites(resource).flatMap(this::ofPrimitive).forEach(flows::add));
        if (element instanceof VirtualMachine vm) {
            flows.addAll(Flows.of(facts).disks(vm));
        }
        return flows.stream().sorted(Comparator.comparing(Flow::purpose)).map(flow -> Routes.of(facts).of(flow, placement)).toList();
    }

    private Stream<Flow> ofNode(Node node) {
        Stream<Flow> ofResources = placement.entrySet().stream().filter(each -> each.getValue().equals(node.name()))
                .flatMap(each -> facts.resources().find(Assignment.resource(each.getKey())).stream())
                .flatMap(facts.resources()::primitives).flatMap(resource -> Flows.of(facts).of(resource, node).stream());
        Optional<String> holder = carrier(node).map(resource -> placement.get(resource.name()));
        Stream<Flow> own = Flows.of(facts).of(node).stream().filter(flow -> switch (flow.purpose()) {
            case REMOTE_CONNECTION -> holder.map(flow.source().name()::equals).orElse(true);
            case FENCING -> !flow.source().name().equals(node.name());
            default -> true;
        });
        return Stream.concat(own, ofResources);
    }

    /// Returns the connection of a remote node, or the VM resource of a guest node.
    private Optional<Primitive> carrier(Node node) {
        return facts.topology().find(node.element(), Primitive.class);
    }

    /// A service also needs the paths of its group, and of the resources that it is colocated with.
    private Stream<Primitive> withPrerequisites(Resource resource) {
        Resource whole = facts.resources().outermost(resource);
        return Stream.concat(Stream.of(whole), facts.colocations().followed(whole).stream()).flatMap(facts.resources()::primitives);
    }

    private Stream<Flow> ofPrimitive(Primitive resource) {
        if (facts.isFenceDevice(resource)) {
            return facts.fencing().device(resource.name()).stream().flatMap(this::ofDevice);
        }
        List<Node> nodes = nodes(resource);
        List<Flow> flows = new ArrayList<>();
        for (Node node : nodes) {
            flows.addAll(Flows.of(facts).of(resource, node));
            // the disks of the VM in which it runs
            facts.topology().find(node.machine(), VirtualMachine.class).ifPresent(vm -> flows.addAll(Flows.of(facts).disks(vm)));
            carrier(node).filter(_ -> node.kind() == Node.Kind.GUEST)
                    .ifPresent(vm -> nodes(vm).forEach(host -> flows.addAll(Flows.of(facts).of(vm, host))));
        }
        nodes.stream().findFirst().ifPresent(node -> flows.addAll(Flows.of(facts).toPeers(resource, node)));
        if (nodes.size() == 1) {
            ofNode(nodes.getFirst()).filter(flow -> flow.purpose() == Flow.Purpose.REMOTE_CONNECTION).forEach(flows::add);
        }
        return flows.stream();
    }

    private Stream<Flow> ofDevice(FenceDevice device) {
        List<Node> executors = FencePaths.of(facts).executors(device);
        return facts.nodes().all().stream().filter(target -> device.reach(target.name()) != FenceDevice.Reach.NO)
                .flatMap(target -> executors.stream().filter(executor -> !executor.equals(target))
                        .flatMap(executor -> Flows.of(facts).fencing(executor, device, target).stream()));
    }

    /// Returns the nodes that run a resource. For a stopped one, returns the first node that may run it.
    private List<Node> nodes(Primitive resource) {
        List<Node> running = placement.entrySet().stream().filter(each -> Assignment.resource(each.getKey()).equals(resource.name()))
                .flatMap(each -> facts.nodes().find(each.getValue()).stream()).distinct().toList();
        Resource whole = facts.resources().outermost(resource);
        return running.isEmpty() ? facts.nodes().all().stream().filter(node -> facts.locations().allows(whole, node)).limit(1).toList()
                : running;
    }
}
