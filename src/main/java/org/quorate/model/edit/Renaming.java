package org.quorate.model.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.quorate.model.AclGroup;
import org.quorate.model.AclRole;
import org.quorate.model.AclTarget;
import org.quorate.model.Alert;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.FencingLevel;
import org.quorate.model.Group;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Names;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Tag;
import org.quorate.model.Template;
import org.quorate.model.Topology;
import org.quorate.model.Value;

/// Giving an element another name wherever it is spoken of.
///
/// A resource's name stands in groups, clones, bundles, constraints, tags, ACLs and fencing levels, a template's in primitives
/// and constraints. [NodeRenaming] replaces the name of a node, and [Selectors] adapts patterns and XPaths.
/// Scenarios speak of anything by its name. The resource of a remote node has the node's name, so renaming it does both.
public final class Renaming {

    /// The meta attribute that names the resource in which another one runs.
    public static final String CONTAINER = "container";

    private Renaming() {
    }

    static Design of(Design design, ElementId id, String name) {
        Elements elements = design.topology().elements();
        Optional<Element> found = elements.find(id);
        if (found.isEmpty() || found.get().name().equals(name)) {
            return design;
        }
        Element element = found.get();
        String old = element.name();
        Elements renamed = elements.with(withName(element, name));
        if (element instanceof Resource || element instanceof Template || element instanceof Tag) {
            renamed = mapped(renamed, each -> containerRenamed(resourceRenamed(each, old, name), old, name));
        }
        if (element instanceof Resource && elements.of(Resource.class).noneMatch(parent -> parent.children().contains(old))) {
            renamed = mapped(renamed, each -> patternRenamed(each, old, name));
        }
        if (element instanceof Constraint || element instanceof AclRole || element instanceof Alert
                || element instanceof FencingLevel || element instanceof AclGroup) {
            renamed = mapped(renamed, each -> cibIdRenamed(each, old, name));
        }
        if (element instanceof AclRole) {
            renamed = mapped(renamed, each -> roleRenamed(each, old, name));
        }
        boolean node = element instanceof ClusterNode
                || element instanceof Primitive primitive && design.topology().isRemoteConnection(primitive)
                && !isOfAnother(design.topology(), id, old);
        Topology topology = design.topology().withElements(renamed);
        if (element instanceof Bundle bundle) {
            topology = NodeRenaming.ofReplicas(topology, bundle, name);
        }
        Design after = inScenarios(design, old, name).withTopology(node ? new NodeRenaming(old, name).in(topology) : topology);
        return GoalReferences.renamed(elements, TaskReferences.renamed(after, element, name), element, name);
    }

    /// Whether a cluster node has the name of a remote or guest node, or another of these has it: then what speaks of it means that one.
    private static boolean isOfAnother(Topology topology, ElementId id, String name) {
        return topology.all(ClusterNode.class).anyMatch(node -> node.name().equalsIgnoreCase(name))
                || topology.all(Primitive.class).filter(primitive -> !primitive.id().equals(id)).anyMatch(primitive ->
                        primitive.guestNode().equals(Optional.of(name)) || topology.isRemoteConnection(primitive)
                                && primitive.name().equals(name));
    }

    /// Replaces an object by one of another type with the same id. Scenarios and accepted risks follow, from `host:n1` to `vm:n1`.
    public static Design retyped(Design design, Element old, Element now) {
        Design after = inScenarios(design, Names.kind(old) + ":" + old.name(), Names.kind(now) + ":" + now.name());
        return GoalReferences.renamed(design.topology().elements(), Edit.put("", now).apply(after), old, now.name());
    }

    private static Design inScenarios(Design design, String old, String name) {
        return design.withScenarios(design.scenarios().stream().map(scenario -> scenario.speakingOf(old, name)).toList());
    }

    /// Gives the guest node that a primitive makes another name.
    public static Edit guestNode(ElementId vmResource, String name) {
        return Edit.of("Rename guest node to " + name, design -> {
            Elements elements = design.topology().elements();
            Optional<Primitive> vm = elements.find(vmResource, Primitive.class);
            Optional<String> old = vm.flatMap(Primitive::guestNode);
            if (old.isEmpty()) {
                return design;
            }
            boolean shared = isOfAnother(design.topology(), vmResource, old.get());
            Topology renamed = shared ? design.topology() : new NodeRenaming(old.get(), name).in(design.topology());
            Primitive primitive = renamed.find(vmResource, Primitive.class).orElseThrow();
            Primitive changed = primitive.withMetaAttributes(
                    NvSet.with(primitive.metaAttributes(), "remote-node", Optional.of(Value.of(name))));
            return (shared ? design : inScenarios(design, old.get(), name))
                    .withTopology(renamed.withElements(renamed.elements().with(changed)));
        });
    }

    private static Element withName(Element element, String name) {
        return (Element) Components.with((Record) element, "name", name);
    }

    private static Elements mapped(Elements elements, UnaryOperator<Element> change) {
        List<Element> changed = new ArrayList<>();
        elements.forEach(element -> changed.add(change.apply(element)));
        return Elements.of(changed);
    }

    private static Element resourceRenamed(Element element, String old, String name) {
        UnaryOperator<String> swap = text -> text.equals(old) ? name : text;
        return switch (element) {
            case Primitive primitive when primitive.template().equals(Optional.of(old)) -> primitive.withTemplate(Optional.of(name));
            case Bundle bundle -> bundle.withChild(bundle.child().map(swap));
            case Constraint constraint -> constraint.speakingOf(swap);
            case Tag _, AclRole _ -> cibIdRenamed(element, old, name);
            case Group group -> group.withMembers(group.members().stream().map(swap).toList());
            case Clone clone -> clone.withChild(swap.apply(clone.child()));
            case FencingLevel level -> level.withDevices(level.devices().stream().map(swap).toList());
            default -> element;
        };
    }

    private static Element containerRenamed(Element element, String old, String name) {
        return container(element).equals(Optional.of(old)) ? withContainer(element, Optional.of(name)) : element;
    }

    public static Optional<String> container(Element element) {
        return NvSet.text(meta(element), CONTAINER);
    }

    public static Element withContainer(Element element, Optional<String> name) {
        return (Element) Components.with((Record) element, "metaAttributes", NvSet.with(meta(element), CONTAINER, name.map(Value::of)));
    }

    private static List<NvSet> meta(Element element) {
        return switch (element) {
            case Resource resource -> resource.metaAttributes();
            case Template template -> template.metaAttributes();
            default -> List.of();
        };
    }

    /// Patterns apply only to resources that are in no other one.
    private static Element patternRenamed(Element element, String old, String name) {
        return element instanceof LocationConstraint location && location.subject() instanceof LocationConstraint.Pattern(String regex)
                ? location.withSubject(new LocationConstraint.Pattern(Selectors.inResourcePattern(regex, old, name))) : element;
    }

    /// tags and permissions speak of objects of any kind
    private static Element cibIdRenamed(Element element, String old, String name) {
        UnaryOperator<String> swap = text -> text.equals(old) ? name : text;
        return switch (element) {
            case Tag tag -> tag.withReferences(tag.references().stream().map(swap).toList());
            case AclRole role -> role.withPermissions(role.permissions().stream()
                    .map(permission -> permission.withReference(permission.reference().map(swap)))
                    .map(permission -> Selectors.inXpath(permission, Selectors.ID_ATTRIBUTES, old, name)).toList());
            default -> element;
        };
    }

    private static Element roleRenamed(Element element, String old, String name) {
        UnaryOperator<String> swap = text -> text.equals(old) ? name : text;
        return switch (element) {
            case AclTarget user -> user.withRoles(user.roles().stream().map(swap).toList());
            case AclGroup group -> group.withRoles(group.roles().stream().map(swap).toList());
            default -> element;
        };
    }

    /// Gives a node another name wherever the place of a location constraint names it.
    public static LocationConstraint.Place placeRenamed(LocationConstraint.Place place, String old, String name) {
        return Components.replaced(place, new NodeRenaming(old, name)::renamed);
    }
}
