package org.quorate.importing;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.AgentTrait;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.NaturalId;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.References;

/// The machines behind nodes and resources, of which a cluster's files say nothing: a host for each cluster node and
/// remote node, a virtual machine for each resource that starts one.
final class Machines {

    private final Set<ElementId> taken = new HashSet<>();
    private final List<Element> machines = new ArrayList<>();

    private Machines() {
    }

    /// @return the machines that are needed, then the elements, which refer to them
    static List<Element> before(List<Element> elements) {
        Machines machines = new Machines();
        elements.forEach(element -> machines.taken.add(element.id()));
        Topology topology = Topology.EMPTY.withElements(Elements.of(elements));
        List<Element> changed = elements.stream().map(element -> machines.withMachine(topology, element)).toList();
        List<Element> all = new ArrayList<>(machines.machines);
        all.addAll(changed);
        return all;
    }

    /// Without the machines that were made up for nodes and resources to which the design gives none.
    ///
    /// @param unsurveyed the same before the reports of nodes were read: a machine that they describe stays
    static Elements onlyWhereKnown(Elements elements, Topology design, Topology unsurveyed) {
        Elements known = elements;
        for (Element element : elements) {
            Optional<ElementId> madeUp = References.machine(element).filter(id -> !design.elements().contains(id))
                    .filter(id -> elements.find(id).equals(unsurveyed.find(id)))
                    .filter(_ -> design.find(element.id()).filter(own -> References.machine(own).isEmpty()).isPresent());
            if (madeUp.isPresent()) {
                known = known.without(List.of(madeUp.get())).with(element instanceof ClusterNode node ? node.withMachine(Optional.empty())
                        : ((Primitive) element).withMachine(Optional.empty()));
            }
        }
        return known;
    }

    private Element withMachine(Topology topology, Element element) {
        return switch (element) {
            case ClusterNode node -> node.withMachine(host(node.name()));
            case Primitive primitive when topology.isRemoteConnection(primitive) -> primitive.withMachine(host(primitive.name()));
            case Primitive primitive when startsMachine(topology.withInheritedAgent(primitive)) ->
                    primitive.withMachine(virtualMachine(primitive.name()));
            default -> element;
        };
    }

    private static boolean startsMachine(Primitive primitive) {
        return AgentDescriptions.bundled().of(primitive).is(AgentTrait.MACHINE) || primitive.guestNode().isPresent();
    }

    private Optional<ElementId> host(String name) {
        return added(Host.named(newId(Host.class, name), name));
    }

    private Optional<ElementId> virtualMachine(String name) {
        return added(VirtualMachine.named(newId(VirtualMachine.class, name), name));
    }

    private ElementId newId(Class<? extends Machine> kind, String name) {
        return NaturalId.free(taken::contains, kind, name);
    }

    private Optional<ElementId> added(Machine machine) {
        taken.add(machine.id());
        machines.add(machine);
        return Optional.of(machine.id());
    }
}
