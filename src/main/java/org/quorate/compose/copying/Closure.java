package org.quorate.compose.copying;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.nodes.Node;
import org.quorate.fencing.FenceTargets;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.ClusterNode;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Group;
import org.quorate.model.Machine;
import org.quorate.model.Pdu;
import org.quorate.model.PlaceTree;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Resource;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.Tag;
import org.quorate.model.Template;

/// What belongs to elements: what is inside of them, what they are in the cluster, the fence devices that are theirs alone,
/// and the constraints among them.
final class Closure {

    private static final Set<FenceAgent> SHARED = Set.of(FenceAgent.OUTLET, FenceAgent.CHASSIS, FenceAgent.HYPERVISOR);

    private final Design design;
    private final Facts facts;

    Closure(Design design) {
        this.design = design;
        this.facts = Facts.of(design.topology());
    }

    Set<ElementId> of(Collection<ElementId> ids) {
        Set<ElementId> all = new LinkedHashSet<>();
        ids.forEach(id -> add(id, all));
        design.topology().fenceDevices().filter(device -> fencesOnly(device, all) && !needsOther(device, all) || switchesOneOf(device, all)).map(Element::id).forEach(all::add);
        Set<String> resources = design.topology().elements().stream().filter(element -> element instanceof Resource || element instanceof Template)
                .filter(element -> all.contains(element.id())).map(Element::name).collect(Collectors.toSet());
        // Pacemaker refuses a constraint on a template without primitives.
        List<ElementId> used = templates(all);
        design.topology().all(Template.class).filter(template -> !used.contains(template.id()))
                .forEach(unused -> resources.remove(unused.name()));
        design.topology().all(Tag.class).filter(tag -> all.contains(tag.id()) || !tag.references().isEmpty() && resources.containsAll(tag.references())).forEach(tag -> {
            all.add(tag.id());
            resources.add(tag.name());
        });
        design.topology().elements().stream().filter(element -> isAmong(element, all, resources)).map(Element::id).forEach(all::add);
        return all;
    }

    /// For a copy: a service without its clone or bundle would be another kind of service, and a guest node would be empty without its services.
    Set<ElementId> withWrappers(Collection<ElementId> ids) {
        Set<ElementId> all = of(ids);
        boolean more = all.addAll(design.topology().elements().stream().filter(element -> element instanceof Clone || element instanceof Bundle)
                .filter(wrapper -> inside(wrapper).anyMatch(all::contains)).map(Element::id).toList());
        more |= all.addAll(guestServices(all));
        Set<ElementId> wrapped = more ? of(all) : all;
        return wrapped.addAll(templates(wrapped)) ? of(wrapped) : wrapped;
    }

    /// Returns the templates that a copy of these objects needs. [#of] omits them, because Cut would delete their other resources too.
    List<ElementId> templates(Set<ElementId> ids) {
        Set<String> used = design.topology().all(Primitive.class)
                .filter(primitive -> ids.contains(primitive.id()) && !design.topology().isFenceDevice(primitive))
                .flatMap(primitive -> primitive.template().stream()).collect(Collectors.toSet());
        return design.topology().all(Template.class).filter(template -> used.contains(template.name())).map(Element::id).toList();
    }

    Set<ElementId> guestServices(Set<ElementId> ids) {
        return GuestServices.among(facts, ids).ids();
    }

    private void add(ElementId id, Set<ElementId> all) {
        if (all.add(id)) {
            design.topology().find(id).ifPresent(element -> inside(element).forEach(inner -> add(inner, all)));
        }
    }

    /// Whether it belongs to others of the design rather than standing for itself.
    boolean isAttached(Element element) {
        return element instanceof Constraint || element instanceof Tag || element instanceof FencingLevel || element instanceof SiteLink
                || element instanceof Primitive primitive && design.topology().isFenceDevice(primitive)
                        && (fencesOnly(primitive, design.topology().elements().ids()) || switchesOneOf(primitive, design.topology().elements().ids()));
    }

    /// What is directly inside of an element or is the same thing in the cluster.
    Stream<ElementId> inside(Element container) {
        return switch (container) {
            case Group group -> group.members().stream().flatMap(this::resource);
            case Clone clone -> resource(clone.child());
            case Bundle bundle -> bundle.child().stream().flatMap(this::resource);
            default -> design.topology().elements().stream().filter(element -> isIn(element, container)).map(Element::id);
        };
    }

    private Stream<ElementId> resource(String name) {
        return facts.resources().find(name).map(Element::id).stream();
    }

    private boolean isIn(Element element, Element container) {
        Optional<ElementId> around = switch (element) {
            case ClusterNode node -> node.machine();
            case Primitive primitive -> primitive.machine();
            case RemoteNodeEntry entry -> facts.nodes().find(entry.name()).flatMap(Node::machine);
            default -> PlaceTree.place(element);
        };
        return around.equals(Optional.of(container.id())) && (container instanceof Site || container instanceof Rack || container instanceof Machine);
    }

    private boolean fencesOnly(Primitive device, Set<ElementId> ids) {
        List<Node> targets = facts.fencing().device(device.name()).stream().flatMap(each -> each.targets().stream())
                .flatMap(name -> facts.nodes().find(name).stream()).toList();
        return !targets.isEmpty() && targets.stream().allMatch(node -> ids.contains(node.element()));
    }

    /// Whether it is the device of a PDU among them and fences a node among them, whomever else it fences.
    private boolean switchesOneOf(Primitive primitive, Set<ElementId> ids) {
        return facts.fencing().device(primitive.name()).filter(device -> device.agent() == FenceAgent.OUTLET
                && facts.fenceWiring().pdu(device).map(Pdu::id).filter(ids::contains).isPresent()
                && device.targets().stream().anyMatch(name -> isAmong(name, ids))).isPresent();
    }

    private boolean isAmong(String node, Set<ElementId> ids) {
        return facts.nodes().find(node).filter(each -> ids.contains(each.element())).isPresent();
    }

    /// The copy of a fence device uses no template, because that can hold the address or the targets of the original.
    private Element withoutTemplate(Element element) {
        return facts.topology().find(element.id(), Primitive.class)
                .filter(device -> facts.isFenceDevice(device) && device.template().isPresent())
                .<Element>map(device -> device.withTemplate(Optional.empty())).orElse(element);
    }

    /// A PDU's device without the nodes that are not among them; anything else as it is.
    Element within(Element stored, Set<ElementId> ids) {
        Element element = withoutTemplate(stored);
        return element instanceof Primitive device && switchesOneOf(device, ids)
                ? FenceTargets.of(device).without(facts.fencing().device(device.name()).stream().flatMap(each -> each.targets().stream())
                        .filter(name -> !isAmong(name, ids)).collect(Collectors.toSet())) : element;
    }

    /// Whether it switches by an outlet, slot or machine of something that is not among them: a copy would switch off the original.
    private boolean needsOther(Primitive primitive, Set<ElementId> ids) {
        return facts.fencing().device(primitive.name()).filter(device -> SHARED.contains(device.agent())
                && facts.fenceWiring().pdu(device).map(Pdu::id).or(() -> primitive.wiring().flatMap(Primitive.Wiring::unit))
                        .filter(ids::contains).isEmpty()).isPresent();
    }

    private boolean isAmong(Element element, Set<ElementId> ids, Set<String> resources) {
        return switch (element) {
            case Constraint constraint -> {
                // includes the members of shared sets
                List<String> named = facts.topology().find(constraint.id(), Constraint.class).orElse(constraint).resources();
                yield !named.isEmpty() && resources.containsAll(named);
            }
            case FencingLevel level -> level.devices().stream().allMatch(device -> resources.contains(device) || device.equals(Fencing.WATCHDOG))
                    && level.target() instanceof FencingLevel.NodeTarget(String node)
                    && isAmong(node, ids);
            case SiteLink link -> ids.contains(link.from()) && ids.contains(link.to());
            default -> false;
        };
    }
}
