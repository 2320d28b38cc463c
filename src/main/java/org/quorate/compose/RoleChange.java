package org.quorate.compose;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;

/// Takes the vote from a cluster node. It keeps its name, and so its fence devices, levels and constraints, which deleting it would not.
public final class RoleChange {

    private RoleChange() {
    }

    /// Empty unless the machine is that of a cluster node, another one is left, and no resource has its name.
    public static Optional<Offer> toRemoteNode(Design design, Facts facts, ElementId machine) {
        return facts.nodes().on(machine).map(Node::element).flatMap(id -> design.topology().find(id, ClusterNode.class))
                .filter(node -> facts.nodes().clusterNodes().size() > 1 && facts.resources().find(node.name()).isEmpty())
                .map(node -> offer(new Draft(design, facts), node, machine));
    }

    private static Offer offer(Draft draft, ClusterNode node, ElementId machine) {
        String address = node.addresses().stream().filter(each -> !each.isEmpty()).findFirst().orElse(node.name());
        Primitive connection = new NewMachine(draft).connection(node.name(), machine);
        List<Element> made = new ArrayList<>(List.of(connection.withInstanceAttributes(
                NvSet.with(connection.instanceAttributes(), "server", Optional.of(Nv.of("server", address).value())))));
        if (!node.attributes().isEmpty() || !node.utilization().isEmpty()) {
            made.add(new RemoteNodeEntry(draft.fresh().id(RemoteNodeEntry.class, node.name()), node.name(), node.attributes(),
                    node.utilization(), Foreign.NONE));
        }
        return new Offer(node.name() + " becomes a remote node: no vote", Edit.of("Convert " + node.name() + " to remote node", design -> {
            Topology topology = design.topology();
            return design.withTopology(topology.withElements(topology.elements().without(List.of(node.id())).with(made)));
        }), List.of(machine));
    }
}
