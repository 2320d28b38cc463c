package org.quorate.simulate.goal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.analysis.Actions;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Lazy;
import org.quorate.analysis.Node;
import org.quorate.analysis.Part;
import org.quorate.model.Element;
import org.quorate.model.FailureKind;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.sweep.ConfigurationShapes;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.text.Names;

/// Lists the failures of each kind.
final class GoalFailures {

    /// Of a clone with more instances, one crashes for each role and class of node.
    private static final int MOST_CRASHES = 8;

    private final WhatIf whatIf;
    private final Facts facts;
    private final Topology topology;
    private final Lazy<ConfigurationShapes> shapes;

    GoalFailures(WhatIf whatIf, Lazy<ConfigurationShapes> shapes) {
        this.whatIf = whatIf;
        this.shapes = shapes;
        facts = whatIf.facts();
        topology = facts.topology();
    }

    /// For [FailureKind#NODES], returns the loss of each single node.
    List<GoalFailure> of(FailureKind kind, ClusterCondition condition) {
        Stream<Event> events = switch (kind) {
            case CRASH -> Services.of(facts).units().stream().flatMap(unit -> facts.resources().primitives(unit.resource()))
                    .filter(primitive -> !Actions.isRestartedByOther(primitive) || Actions.monitors(primitive).findAny().isPresent())
                    .flatMap(primitive -> crashes(primitive, condition));
            case HOST -> failing(whole(Host.class), otherMachines());
            case NETWORK -> failing(whole(Switch.class), parts(Part.Aspect.PORT));
            case POWER -> failing(Stream.concat(whole(PowerFeed.class), whole(Pdu.class)), parts(Part.Aspect.SUPPLY));
            case STORAGE -> failing(whole(SharedStorage.class), Stream.empty());
            case RACK -> failing(whole(Rack.class), Stream.empty());
            case SITE -> failing(whole(Site.class), whole(SiteLink.class));
            case NODES -> facts.nodes().clusterNodes().stream().map(this::loss);
        };
        return events.map(event -> failure(List.of(event))).toList();
    }

    GoalFailure lossOf(List<Node> nodes) {
        return failure(nodes.stream().map(this::loss).distinct().toList());
    }

    private Event loss(Node node) {
        return new Event.Fail(Part.of(topology.find(node.machine(), Machine.class).map(Machine::id).orElse(node.element())));
    }

    /// Whether a failure is one of a kind, wherever the resources run.
    boolean includes(FailureKind kind, GoalFailure failure) {
        List<Event> events = failure.events();
        int most = kind == FailureKind.NODES ? topology.intentions().survive().orElse(0) : 1;
        if (events.isEmpty() || events.size() > most) {
            return false;
        }
        if (kind == FailureKind.CRASH && events.getFirst() instanceof Event.Crash crash) {
            return crash.at().isPresent() || facts.endpoints().isManagedVm(crash.part())
                    || of(kind, whatIf.running()).stream().anyMatch(each -> each.events().equals(events));
        }
        return of(kind, whatIf.running()).stream().flatMap(each -> each.events().stream()).toList().containsAll(events);
    }

    GoalFailure failure(List<Event> events) {
        return new GoalFailure(events, events.stream().map(whatIf.words()::of).toList(),
                Names.listed(events.stream().map(whatIf.words()::phrase).toList()));
    }

    private static Stream<Event> failing(Stream<Part> large, Stream<Part> small) {
        return Stream.concat(large, small).distinct().map(Event.Fail::new);
    }

    private Stream<Part> whole(Class<? extends Element> type) {
        return topology.all(type).map(each -> Part.of(each.id()));
    }

    private Stream<Part> parts(Part.Aspect aspect) {
        return facts.faultTree().parts().stream().filter(part -> part.aspect() == aspect);
    }

    /// Returns the unmanaged VMs, and the nodes and quorum devices whose host is not in the design.
    private Stream<Part> otherMachines() {
        Stream<Part> vms = whole(VirtualMachine.class).filter(vm -> facts.endpoints().of(vm).resource().isEmpty());
        Stream<Part> nodes = facts.nodes().all().stream().filter(node -> node.kind() != Node.Kind.GUEST && node.machine().isEmpty())
                .map(node -> Part.of(node.element()));
        Stream<Part> devices = topology.quorumDevice().stream()
                .filter(device -> topology.find(facts.endpoints().place(device), Machine.class).isEmpty()).map(each -> Part.of(each.id()));
        return Stream.of(vms, nodes, devices).flatMap(each -> each);
    }

    private Stream<Event> crashes(Primitive primitive, ClusterCondition condition) {
        Part part = Part.of(primitive.id());
        var roles = condition.running().roles(primitive.name());
        if (roles.size() < 2) {
            return roles.isEmpty() ? Stream.empty() : Stream.of(new Event.Crash(part));
        }
        Map<Object, String> nodes = new LinkedHashMap<>();
        roles.forEach((node, role) -> nodes.putIfAbsent(roles.size() > MOST_CRASHES ? List.of(role, shapes.get().of(node)) : node, node));
        // An event cannot name the node of a bundle's replica, so all replicas crash.
        return nodes.values().stream().<Event>map(node -> new Event.Crash(part, facts.nodes().find(node).map(Node::name))).distinct();
    }
}
