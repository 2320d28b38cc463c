package org.quorate.export;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.NodeIds;
import org.quorate.analysis.resources.Resources;
import org.quorate.cib.outline.CibOutline;
import org.quorate.model.AclGroup;
import org.quorate.model.AclRole;
import org.quorate.model.AclTarget;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.ClusterElement;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Constraint;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Group;
import org.quorate.model.LocationConstraint;
import org.quorate.model.NamePattern;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Resource;
import org.quorate.model.Tag;
import org.quorate.model.Template;
import org.quorate.model.Topology;

/// What some objects of a cluster's configuration depend on: the constraints on them, what has to run before them or with them, templates,
/// tags, the connection to the node that they are meant for, and the attributes and fencing of a node.
public final class Needs {

    private final Topology topology;
    private final Resources resources;
    private final Facts facts;
    private final Map<ElementId, Set<ElementId>> shared;
    private final Set<ElementId> taken = new LinkedHashSet<>();
    private final Deque<Element> open = new ArrayDeque<>();

    private Needs(Topology topology) {
        this.topology = topology;
        facts = Facts.of(topology);
        resources = facts.resources();
        shared = shared(topology);
    }

    /// by an object those that have what it shares by reference, or gives a right to
    private static Map<ElementId, Set<ElementId>> shared(Topology topology) {
        CibOutline outline = CibOutline.of(topology, NodeIds.of(topology));
        Map<String, ElementId> owners = new HashMap<>();
        Map<ElementId, Set<String>> references = new HashMap<>();
        outline.configuration().all().forEach(object -> outline.origin(object).ifPresent(id -> object.all().forEach(part -> {
            part.attribute("id").ifPresent(name -> owners.put(name, id));
            Stream.of("id-ref", "reference").flatMap(key -> part.attribute(key).stream())
                    .forEach(name -> references.computeIfAbsent(id, _ -> new HashSet<>()).add(name));
        })));
        Map<ElementId, Set<ElementId>> shared = new HashMap<>();
        references.forEach((id, names) -> shared.put(id,
                names.stream().flatMap(name -> Optional.ofNullable(owners.get(name)).stream()).collect(Collectors.toSet())));
        return shared;
    }

    /// @return the objects with all that they need, in the order of the design
    public static List<ElementId> of(Topology topology, Collection<ElementId> objects) {
        Needs needs = new Needs(topology);
        objects.forEach(id -> topology.find(id).ifPresent(needs::take));
        while (!needs.open.isEmpty()) {
            Element next = needs.open.remove();
            needs.follow(next);
            needs.facts.nodes().all().stream().filter(node -> node.element().equals(next.id())).forEach(needs::node);
            needs.shared.getOrDefault(next.id(), Set.of()).forEach(id -> topology.find(id).ifPresent(needs::take));
        }
        return topology.elements().ids().stream().filter(needs.taken::contains).toList();
    }

    private void take(Element element) {
        if (taken.add(element.id())) {
            open.add(element);
        }
    }

    private void take(Collection<String> names) {
        topology.all(ClusterElement.class)
                .filter(element -> element instanceof Resource || element instanceof Template || element instanceof Tag)
                .filter(element -> names.contains(element.name())).forEach(this::take);
    }

    private void follow(Element element) {
        switch (element) {
            case Primitive primitive -> {
                primitive.template().ifPresent(template -> take(List.of(template)));
                resource(primitive);
            }
            case Group group -> {
                take(group.members());
                resource(group);
            }
            case Clone clone -> {
                take(List.of(clone.child()));
                resource(clone);
            }
            case Bundle bundle -> {
                take(bundle.child().stream().toList());
                resource(bundle);
            }
            case Constraint constraint -> constraint(constraint);
            case FencingLevel level -> take(level.devices());
            case Tag tag -> topology.all(ClusterElement.class).filter(other -> tag.references().contains(other.name())).forEach(this::take);
            case AclTarget user -> roles(user.roles());
            case AclGroup group -> roles(group.roles());
            default -> {
            }
        }
    }

    private void node(Node node) {
        NodeFencing.of(facts, node).forEach(needed -> topology.find(needed.id()).ifPresent(this::take));
        topology.all(RemoteNodeEntry.class).filter(entry -> entry.name().equals(node.name()) && entry.isInCib()).forEach(this::take);
    }

    private void roles(List<String> names) {
        topology.all(AclRole.class).filter(role -> names.contains(role.name())).forEach(this::take);
    }

    /// a resource stands in its group, and so do constraints on that
    private void resource(Resource resource) {
        resources.parent(resource.name()).ifPresent(this::take);
        topology.all(Constraint.class).filter(constraint -> isFor(constraint, resource)).forEach(this::take);
    }

    /// Whether a constraint says where or when a resource runs, and not what others do because of it.
    private boolean isFor(Constraint constraint, Resource resource) {
        return switch (constraint) {
            case OrderConstraint order -> means(order.then(), resource);
            case ColocationConstraint colocation -> means(colocation.resource(), resource);
            case LocationConstraint location when location.subject() instanceof LocationConstraint.Pattern(String regex) ->
                    NamePattern.finds(regex, resource.name());
            default -> constraint.resources().stream().anyMatch(name -> means(name, resource));
        };
    }

    private boolean means(String name, Resource resource) {
        return name.equals(resource.name()) || resources.meant(name).contains(resource.name());
    }

    private void constraint(Constraint constraint) {
        take(constraint.resources());
        if (constraint instanceof LocationConstraint location
                && location.place() instanceof LocationConstraint.OnNode(String node, var score) && score.orZero() > 0) {
            Stream.of(Node.Kind.REMOTE, Node.Kind.GUEST).flatMap(kind -> facts.nodes().of(kind)).filter(each -> each.name().equals(node))
                    .flatMap(each -> topology.find(each.element(), Primitive.class).stream()).forEach(this::take);
        }
    }
}
