package org.quorate.compose;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.AgentName;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Pdu;
import org.quorate.model.PlaceTree;
import org.quorate.model.PowerFeed;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.Resource;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;

/// What every intention is weighed against: the design as it is, and its facts.
///
/// @param spared has what is cut and will come back: its names, ids and addresses are given to nothing new
/// @param agent  that new services get; empty: a stand-in
public record Draft(Design design, Facts facts, Design spared, Optional<AgentName> agent) {

    public Draft(Design design, Facts facts) {
        this(design, facts, Design.EMPTY, Optional.empty());
    }

    /// The same for a design that has come out of this one.
    public Draft next(Design changed) {
        return new Draft(changed, Facts.of(changed.topology()), spared, agent);
    }

    public Topology topology() {
        return design.topology();
    }

    public Cluster cluster() {
        return topology().cluster();
    }

    public <E extends Element> Stream<E> all(Class<E> type) {
        return topology().all(type);
    }

    public <E extends Element> Optional<E> find(ElementId id, Class<E> type) {
        return topology().find(id, type);
    }

    public Fresh fresh() {
        return new Fresh(design, spared);
    }

    public MachineRole role(Machine machine) {
        return facts.nodes().role(machine.id());
    }

    public Optional<Node> nodeOn(Machine machine) {
        return facts.nodes().on(machine.id());
    }

    /// The resource that starts a VM, or that connects to a machine.
    public Optional<Primitive> resourceOf(Machine machine) {
        return all(Primitive.class).filter(primitive -> primitive.machine().equals(Optional.of(machine.id()))).findFirst();
    }

    /// The site or rack that something stands in; itself when it is one. Empty for storage or a quorum device on a machine.
    public Optional<Element> placeOf(Element element) {
        return switch (element) {
            case Site site -> Optional.of(site);
            case Rack rack -> Optional.of(rack);
            case Pdu _, PowerFeed _, Switch _, SharedStorage _, QuorumDevice _ ->
                    PlaceTree.place(element).flatMap(topology()::find).flatMap(this::placeOf);
            default -> Optional.empty();
        };
    }

    /// The cluster's node that an element is, or that runs on it.
    public Optional<Node> nodeOf(Element element) {
        return switch (element) {
            case Machine machine -> nodeOn(machine);
            case ClusterNode node -> facts.nodes().find(node.name());
            case Primitive primitive -> primitive.guestNode().or(() -> Optional.of(primitive.name())
                    .filter(_ -> facts.isRemoteConnection(primitive)))
                    .flatMap(facts.nodes()::find);
            default -> Optional.empty();
        };
    }

    /// The resource that is placed when an element is: that of a VM, the outermost group or clone around a service.
    public Optional<Resource> placedWith(Element element) {
        Optional<Resource> own = switch (element) {
            case VirtualMachine vm when role(vm).isManaged() -> resourceOf(vm).map(Resource.class::cast);
            case Primitive primitive when facts.isFenceDevice(primitive) || facts.isRemoteConnection(primitive) -> Optional.empty();
            case Resource resource -> Optional.of(resource);
            default -> Optional.empty();
        };
        return own.map(facts.resources()::outermost);
    }
}
