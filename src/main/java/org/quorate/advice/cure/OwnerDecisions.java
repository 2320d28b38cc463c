package org.quorate.advice.cure;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Design;
import org.quorate.model.Equipment;
import org.quorate.model.LocationConstraint;
import org.quorate.model.PlaceTree;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.model.Topology;

/// Protects the decisions of a design that advice must not reverse: its goals, its services, where they belong, and each site's equipment.
public final class OwnerDecisions {

    private OwnerDecisions() {
    }

    public static boolean areKept(Design before, Facts earlier, Design after, Facts later) {
        return before.goals().equals(after.goals()) && before.topology().intentions().equals(after.topology().intentions())
                && keepsResources(earlier, later) && keepsSites(earlier.topology(), later.topology()) && keepsNodeKinds(earlier, later);
    }

    private static boolean keepsResources(Facts before, Facts after) {
        return before.topology().all(Primitive.class)
                .allMatch(each -> before.topology().isFenceDevice(each) || after.topology().find(each.id()).isPresent());
    }

    /// Storage inside a machine follows that machine.
    private static boolean keepsSites(Topology before, Topology after) {
        Stream<Equipment> shared = Stream.concat(before.all(Switch.class), before.all(SharedStorage.class));
        return shared.filter(each -> !PlaceTree.of(before).isInMachine(each)).map(Equipment::id)
                .allMatch(id -> PlaceTree.of(before).site(id).equals(PlaceTree.of(after).site(id)));
    }

    private static boolean keepsNodeKinds(Facts before, Facts after) {
        if (before.topology().all(LocationConstraint.class).toList().equals(after.topology().all(LocationConstraint.class).toList())) {
            return true;
        }
        for (Resource resource : before.resources().topLevel().toList()) {
            Set<String> known = before.locations().allowed(resource).stream().map(Node::name).collect(Collectors.toSet());
            List<Node> eligible = after.resources().find(resource.name()).map(after.locations()::allowed).orElse(List.of());
            if (!eligible.stream().allMatch(node -> known.contains(node.name()) || suits(before, resource, node))) {
                return false;
            }
        }
        return true;
    }

    /// Whether a node is of the kind that an outermost resource runs on. A guest node suits only a service that already has a choice of
    /// guest nodes, because the software and data of the others are inside their VM. It must not belong to another service.
    static boolean suits(Facts facts, Resource resource, Node node) {
        List<Node> peers = facts.locations().allowed(resource).stream().filter(each -> each.kind() == node.kind()).toList();
        if (node.kind() == Node.Kind.GUEST) {
            return peers.size() > 1 && !belongsToAnother(facts, resource, node);
        }
        return !peers.isEmpty() || (node.isClusterNode() && facts.locations().allowed(resource).isEmpty());
    }

    private static boolean belongsToAnother(Facts facts, Resource resource, Node guest) {
        return facts.resources().topLevel().filter(other -> !other.name().equals(resource.name()))
                .anyMatch(other -> facts.locations().preferred(other).contains(guest)
                        || (facts.locations().allows(other, guest) && facts.locations().allowedClusterNodes(other).isEmpty()));
    }
}
