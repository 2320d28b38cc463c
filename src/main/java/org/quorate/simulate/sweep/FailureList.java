package org.quorate.simulate.sweep;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.resources.Actions;
import org.quorate.model.Bundle;
import org.quorate.model.DirectCable;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.Resource;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Lists the single failures of a design. Sweeps, comparisons and goals all use this list.
public final class FailureList {

    private final Facts facts;
    /// In the order of the design, the large parts first. A part has no kind if no goal can name it.
    private final Map<Part, Optional<FailureKind>> kinds = new LinkedHashMap<>();

    private FailureList(Facts facts) {
        this.facts = facts;
        add(FailureKind.SITE, Stream.concat(whole(Site.class), whole(SiteLink.class)));
        add(FailureKind.SITE, parts(Part.Aspect.CABLE));
        add(FailureKind.RACK, whole(Rack.class));
        add(FailureKind.POWER, Stream.concat(whole(PowerFeed.class), whole(Pdu.class)));
        addWithoutKind(whole(Network.class));
        add(FailureKind.NETWORK, whole(Switch.class));
        add(FailureKind.STORAGE, whole(SharedStorage.class));
        add(FailureKind.HOST, whole(Host.class));
        add(FailureKind.HOST, whole(VirtualMachine.class).filter(vm -> !Endpoints.of(facts).isManagedVm(vm)));
        addWithoutKind(whole(VirtualMachine.class));
        addWithoutKind(facts.topology().all(Host.class).filter(host -> host.controller().isPresent()).map(Host::id).map(Part::controller));
        add(FailureKind.HOST, facts.nodes().all().stream().filter(node -> node.kind() != Node.Kind.GUEST && node.machine().isEmpty())
                .map(node -> Part.of(node.element())));
        addWithoutKind(facts.topology().fenceDevices().map(device -> Part.of(device.id())));
        addWithoutKind(FaultTree.of(facts).cloudApis().stream());
        add(FailureKind.HOST, facts.topology().quorumDevice().stream().filter(this::lacksHost).map(device -> Part.of(device.id())));
        addWithoutKind(whole(QuorumDevice.class));
        add(FailureKind.NETWORK, parts(Part.Aspect.PORT).filter(this::hasCable));
        add(FailureKind.POWER, parts(Part.Aspect.SUPPLY));
        addWithoutKind(parts(Part.Aspect.LINK));
    }

    public static FailureList of(Facts facts) {
        return facts.keep(FailureList.class, () -> new FailureList(facts));
    }

    /// Returns the failures that a goal of this kind must survive. Only the crashes depend on the condition.
    public List<Event> of(FailureKind kind, ClusterCondition condition) {
        if (kind == FailureKind.CRASH) {
            return crashes(condition);
        }
        return failing(part -> Optional.of(kind).equals(kinds.get(part)));
    }

    /// Returns the kind of goal that covers the failure of an object; empty: no goal can name it.
    public Optional<FailureKind> kind(ElementId element) {
        return kinds.getOrDefault(Part.of(element), Optional.empty());
    }

    /// Returns the failures of all kinds, and those of BMCs, fence devices, cloud APIs and managed VMs.
    ///
    /// @param wide whether whole networks and Corosync links fail too
    public List<Event> all(ClusterCondition condition, boolean wide) {
        return Stream.concat(failing(part -> wide || !isLogical(part)).stream(), crashes(condition).stream()).toList();
    }

    /// Returns the failures from which pairs and triples are formed.
    ///
    /// @param wide whether ports, power supplies, whole networks and Corosync links are among them
    public List<Event> combinable(boolean wide) {
        return failing(part -> wide || !(isLogical(part) || part.aspect() == Part.Aspect.PORT || part.aspect() == Part.Aspect.SUPPLY)
                || part.isDirectCable(facts.topology()));
    }

    /// Returns the parts that fail or crash in some events.
    public static List<Part> parts(List<Event> events) {
        return events.stream().flatMap(event -> switch (event) {
            case Event.Fail fail -> Stream.of(fail.part());
            case Event.Crash crash -> Stream.of(crash.part());
            case Event.ColdStart start -> start.without().stream();
            default -> Stream.<Part>empty();
        }).toList();
    }

    /// A virtual port has none. A direct cable fails once, not at each end.
    private boolean hasCable(Part port) {
        boolean isDirect = DirectCable.at(facts.topology(), port.element(), port.number()).isPresent();
        return isDirect ? port.isDirectCable(facts.topology()) : facts.topology().find(port.element(), VirtualMachine.class).isEmpty();
    }

    private boolean isLogical(Part part) {
        return part.aspect() == Part.Aspect.LINK || facts.topology().find(part.element(), Network.class).isPresent();
    }

    private boolean lacksHost(QuorumDevice device) {
        return facts.topology().find(Endpoints.of(facts).place(device), Machine.class).isEmpty();
    }

    private List<Event> failing(Predicate<Part> which) {
        return kinds.keySet().stream().filter(which).<Event>map(Event.Fail::new).toList();
    }

    private void add(FailureKind kind, Stream<Part> parts) {
        parts.forEachOrdered(part -> kinds.putIfAbsent(part, Optional.of(kind)));
    }

    private void addWithoutKind(Stream<Part> parts) {
        parts.filter(part -> FaultTree.of(facts).number(part).isPresent())
                .forEachOrdered(part -> kinds.putIfAbsent(part, Optional.empty()));
    }

    private Stream<Part> whole(Class<? extends Element> type) {
        return facts.topology().all(type).map(each -> Part.of(each.id()));
    }

    private Stream<Part> parts(Part.Aspect aspect) {
        return FaultTree.of(facts).parts().stream().filter(part -> part.aspect() == aspect);
    }

    private List<Event> crashes(ClusterCondition condition) {
        return Services.of(facts).units().stream().flatMap(unit -> crashes(unit.resource(), condition)).toList();
    }

    private Stream<Event> crashes(Resource service, ClusterCondition condition) {
        if (service instanceof Bundle && facts.resources().primitives(service).findAny().isEmpty()) {
            return condition.running().problem().serviceInstances(service.name()).stream().map(condition.placement()::get)
                    .filter(Objects::nonNull).distinct().map(node -> new Event.Crash(Part.of(service.id()), Optional.of(node)));
        }
        return facts.resources().primitives(service)
                .filter(primitive -> !Actions.isRestartedByOther(primitive) || Actions.monitors(primitive).findAny().isPresent())
                .flatMap(primitive -> crashesOfInstances(primitive, condition));
    }

    private Stream<Event> crashesOfInstances(Primitive primitive, ClusterCondition condition) {
        Part part = Part.of(primitive.id());
        Set<String> nodes = condition.running().roles(primitive.name()).keySet();
        if (nodes.size() < 2) {
            return nodes.isEmpty() ? Stream.empty() : Stream.of(new Event.Crash(part));
        }
        // An event cannot name the node of a bundle's replica, so all replicas crash.
        return nodes.stream().<Event>map(node -> new Event.Crash(part, facts.nodes().find(node).map(Node::name))).distinct();
    }
}
