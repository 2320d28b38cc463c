package org.quorate.export.ansible;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.export.DeploymentStages;
import org.quorate.model.AclGroup;
import org.quorate.model.AclRole;
import org.quorate.model.AclTarget;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.ClusterElement;
import org.quorate.model.Constraint;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Group;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Resource;
import org.quorate.model.Tag;
import org.quorate.model.Topology;
import org.quorate.model.Unmodelled;

/// Finds the objects that cannot be created before certain others.
final class LaterObjects {

    private LaterObjects() {
    }

    /// Returns what must wait for remote and guest nodes. Without them, their resources would start elsewhere.
    static Set<ElementId> waitingFor(Facts facts, Collection<Remote> absent) {
        if (absent.isEmpty()) {
            return Set.of();
        }
        Topology topology = facts.topology();
        Set<Node> nodes = absent.stream().map(Remote::node).collect(Collectors.toSet());
        Set<String> names = nodes.stream().map(Node::name).collect(Collectors.toSet());
        Set<ElementId> later = new HashSet<>();
        absent.stream().map(Remote::resource).filter(resource -> topology.isRemoteConnection(resource))
                .forEach(each -> later.add(each.id()));
        topology.all(ClusterElement.class).filter(element -> isAboutNode(element, names)).forEach(element -> later.add(element.id()));
        int known;
        do {
            known = later.size();
            List<String> resources = topology.all(Resource.class).filter(each -> later.contains(each.id())).map(Resource::name).toList();
            later.addAll(DeploymentStages.waitingFor(facts, nodes, resources));
            later.addAll(withReferring(topology, later));
        } while (later.size() > known);
        return later;
    }

    private static boolean isAboutNode(ClusterElement element, Set<String> nodes) {
        return switch (element) {
            case FencingLevel level -> level.target() instanceof FencingLevel.NodeTarget(String node) && nodes.contains(node);
            case RemoteNodeEntry entry -> nodes.contains(entry.name());
            default -> refersTo(element, nodes);
        };
    }

    /// Adds the objects that refer to the given ones, and the members of groups, clones and bundles.
    static Set<ElementId> withReferring(Topology topology, Set<ElementId> objects) {
        Set<ElementId> later = new HashSet<>(objects);
        boolean grew = true;
        while (grew) {
            Set<String> names = new HashSet<>();
            Set<String> members = new HashSet<>();
            later.forEach(id -> topology.find(id, ClusterElement.class).ifPresent(element -> {
                names.add(element.name());
                members.addAll(element instanceof Resource ? references(element) : List.of());
            }));
            grew = later.addAll(topology.all(ClusterElement.class).filter(element -> !later.contains(element.id()))
                    .filter(element -> (members.contains(element.name()) && element instanceof Resource) || refersTo(element, names))
                    .map(ClusterElement::id).toList());
        }
        return later;
    }

    private static boolean refersTo(ClusterElement element, Set<String> names) {
        return element instanceof Unmodelled other ? names.stream().anyMatch(name -> other.xml().contains("\"" + name + "\""))
                : references(element).stream().anyMatch(names::contains);
    }

    private static List<String> references(ClusterElement element) {
        return switch (element) {
            case Group group -> group.members();
            case Clone clone -> List.of(clone.child());
            case Bundle bundle -> bundle.child().stream().toList();
            case Constraint constraint -> constraint.resources();
            case FencingLevel level -> level.devices();
            case Tag tag -> tag.references();
            case AclRole role -> role.permissions().stream().flatMap(permission -> permission.reference().stream()).toList();
            case AclTarget user -> user.roles();
            case AclGroup group -> group.roles();
            default -> List.of();
        };
    }
}
