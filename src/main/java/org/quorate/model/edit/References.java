package org.quorate.model.edit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.quorate.model.AclGroup;
import org.quorate.model.AclRole;
import org.quorate.model.AclTarget;
import org.quorate.model.Alert;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterElement;
import org.quorate.model.ClusterNode;
import org.quorate.model.Constraint;
import org.quorate.model.Corosync;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.FencingLevel;
import org.quorate.model.Group;
import org.quorate.model.Host;
import org.quorate.model.InnerIds;
import org.quorate.model.LocationConstraint;
import org.quorate.model.ManagementController;
import org.quorate.model.Network;
import org.quorate.model.Note;
import org.quorate.model.Pdu;
import org.quorate.model.Port;
import org.quorate.model.PowerFeed;
import org.quorate.model.PowerSupply;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Resolution;
import org.quorate.model.Resource;
import org.quorate.model.ResourceSet;
import org.quorate.model.Scenario;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Tag;
import org.quorate.model.Template;
import org.quorate.model.Topology;
import org.quorate.model.Unmodelled;
import org.quorate.model.VirtualMachine;

/// The references of a design to its elements, mainly to those that are about to go: by id, by resource name, by node name.
public final class References {

    private final Predicate<ElementId> lost;
    private final Set<String> resources = new HashSet<>();
    private final Set<String> nodes = new HashSet<>();
    private final Set<ElementId> units = new HashSet<>();
    private final Set<String> roles = new HashSet<>();
    /// all CIB ids of whatever goes, for tags
    private final Set<String> cibIds = new HashSet<>();
    private final Topology topology;
    /// The resource sets that constraints can share, by id.
    private final Map<String, ResourceSet> sharedSets = new HashMap<>();
    private final StoredDevices devices;

    private References(Predicate<ElementId> lost, Elements elements) {
        this.lost = lost;
        topology = Topology.EMPTY.withElements(elements);
        devices = new StoredDevices(elements);
        for (ResourceSet set : elements.of(Constraint.class).flatMap(constraint -> constraint.resourceSets().stream()).toList()) {
            set.id().ifPresent(id -> sharedSets.putIfAbsent(id, set));
        }
    }

    static References to(Elements elements, Set<ElementId> ids) {
        References references = new References(ids::contains, elements);
        for (ElementId id : ids) {
            elements.find(id).ifPresent(references::addNames);
        }
        elements.of(Pdu.class).forEach(pdu -> references.units.add(pdu.id()));
        // a node that two elements state is there as long as one of them is
        elements.stream().filter(element -> !ids.contains(element.id())).flatMap(element -> references.node(element).stream())
                .forEach(references.nodes::remove);
        return references;
    }

    /// References by id to elements that are not there.
    static References toNothing(Predicate<ElementId> there) {
        return new References(there.negate(), Elements.of(List.of()));
    }

    private void addNames(Element element) {
        if (element instanceof Resource || element instanceof Template || element instanceof Tag) {
            resources.add(element.name());
        }
        if (element instanceof ClusterElement) {
            cibIds.addAll(InnerIds.in(element));
        }
        if (!(element instanceof ClusterNode || element instanceof RemoteNodeEntry || element instanceof AclTarget)
                && element instanceof ClusterElement) {
            cibIds.add(element.name());
        }
        if (element instanceof AclRole) {
            roles.add(element.name());
        }
        node(element).ifPresent(nodes::add);
    }

    /// The name of the node that an element makes.
    private Optional<String> node(Element element) {
        return switch (element) {
            case ClusterNode node -> Optional.of(node.name());
            case Primitive primitive -> topology.isRemoteConnection(primitive) ? Optional.of(primitive.name()) : primitive.guestNode();
            default -> Optional.empty();
        };
    }

    /// Whether an element cannot be without what goes.
    boolean isFatalFor(Element element) {
        return switch (element) {
            // without its last network, a link would carry all the others
            case SiteLink link -> lost.test(link.from()) || lost.test(link.to())
                    || !link.networks().isEmpty() && kept(link.networks()).isEmpty();
            case ClusterNode node -> node.machine().filter(lost).isPresent();
            case RemoteNodeEntry entry -> nodes.contains(entry.name());
            case Primitive primitive -> primitive.machine().filter(lost).isPresent() || primitive.template().filter(resources::contains).isPresent()
                    || primitive.meta(Renaming.CONTAINER).filter(resources::contains).isPresent()
                    || devices.effective(primitive).filter(device -> isIdle(device) || losesItsPdu(device)).isPresent();
            case Group group -> !group.members().isEmpty() && resources.containsAll(group.members());
            case Clone clone -> resources.contains(clone.child());
            case Constraint constraint -> isFatalFor(constraint);
            case Bundle bundle -> bundle.child().filter(resources::contains).isPresent();
            case Tag tag -> !tag.references().isEmpty() && cibIds.containsAll(tag.references());
            case FencingLevel level -> isFatalFor(level);
            case Site _, Rack _, PowerFeed _, Pdu _, Network _, Switch _, Host _, VirtualMachine _, SharedStorage _,
                 QuorumDevice _, Template _, AclRole _, AclTarget _, AclGroup _, Alert _, Unmodelled _, Note _ -> false;
        };
    }

    /// A fence device without its last target would be asked to fence anybody. That of a PDU stays with the PDU, for its next hosts.
    private boolean isIdle(Primitive primitive) {
        return !nodes.isEmpty() && FenceTargetEditor.INSTANCE.targetsOnly(primitive, nodes)
                && primitive.wiring().flatMap(wiring -> kept(wiring.unit())).filter(units::contains).isEmpty();
    }

    private boolean losesItsPdu(Primitive device) {
        return device.wiring().flatMap(Primitive.Wiring::unit).filter(units::contains).filter(lost).isPresent();
    }

    private Element withoutLostTargets(Element element) {
        return nodes.isEmpty() ? element : devices.withParameters(element, device -> FenceTargetEditor.INSTANCE.without(device, nodes));
    }

    Design withoutUncoveredTargets(Design design) {
        return nodes.isEmpty() ? design
                : devices.withoutUncoveredLists(design, device -> FenceTargetEditor.INSTANCE.without(device, nodes));
    }

    /// Those that play nothing that goes, without what they expect of it.
    List<Scenario> kept(List<Scenario> scenarios, Elements before) {
        Set<String> names = new HashSet<>();
        before.stream().filter(element -> lost.test(element.id())).forEach(element -> names.add(element.name()));
        before.stream().filter(element -> !lost.test(element.id())).forEach(element -> names.remove(element.name()));
        names.addAll(nodes);
        return scenarios.stream().flatMap(scenario -> scenario.without(names).stream()).toList();
    }

    /// a constraint with sets can be without one resource, but not without all
    private boolean isFatalFor(Constraint constraint) {
        List<ResourceSet> sets = constraint.resourceSets();
        boolean resource = sets.isEmpty() ? constraint.resources().stream().anyMatch(resources::contains)
                : sets.stream().allMatch(this::isEmptied);
        boolean node = constraint instanceof LocationConstraint location
                && location.place() instanceof LocationConstraint.OnNode onNode && nodes.contains(onNode.node());
        return resource || node;
    }

    private boolean isFatalFor(FencingLevel level) {
        boolean node = level.target() instanceof FencingLevel.NodeTarget(String name) && nodes.contains(name);
        return node || !level.devices().isEmpty() && resources.containsAll(level.devices());
    }

    /// The element without the references that it can be without.
    Element droppedFrom(Element element) {
        boolean losesContainer = Renaming.container(element).filter(resources::contains).isPresent();
        return withoutLost(losesContainer ? Renaming.withContainer(element, Optional.empty()) : element);
    }

    private Element withoutLost(Element element) {
        return switch (element) {
            case Rack rack -> new Rack(rack.id(), rack.name(), kept(rack.site()));
            case PowerFeed feed -> feed.withSite(kept(feed.site()));
            case Pdu pdu -> new Pdu(pdu.id(), pdu.name(), kept(pdu.rack()), kept(pdu.feed()), pdu.address(), keptPort(pdu.port()),
                    pdu.outlets(), pdu.amperes());
            case Switch device -> new Switch(device.id(), device.name(), kept(device.place()), kept(device.networks()),
                    keptSupplies(device.supplies()), kept(device.uplinks()));
            case SiteLink link -> new SiteLink(link.id(), link.name(), link.from(), link.to(), link.roundTrip(), kept(link.networks()));
            case Host host -> new Host(host.id(), host.name(), kept(host.place()), keptSupplies(host.supplies()), keptPorts(host.ports()),
                    host.controller().map(bmc -> kept(bmc).withSharedPort(keptSharedPort(host))), host.watchdog(), host.cores(), host.memory(), host.hypervisor(),
                    host.interfaces(), host.resolves());
            case VirtualMachine vm -> vm.withHost(kept(vm.host())).withZone(kept(vm.zone())).withPorts(keptPorts(vm.ports()))
                    .withStorage(kept(vm.storage()));
            case SharedStorage storage -> new SharedStorage(storage.id(), storage.name(), kept(storage.place()), storage.protocol(),
                    storage.luns().stream().map(lun -> lun.withUsers(kept(lun.users())).withMirrors(kept(lun.mirrors()))
                            .withWitness(kept(lun.witness()))).toList(),
                    keptSupplies(storage.supplies()), keptPorts(storage.ports()));
            case QuorumDevice device -> device.withPlace(kept(device.place()));
            case Primitive primitive -> withoutLostTargets(primitive.withWiring(primitive.wiring().map(wiring ->
                    new Primitive.Wiring(kept(wiring.unit()), kept(wiring.power()), keptPort(wiring.port())))));
            case Template template -> withoutLostTargets(template);
            case Group group -> group.withMembers(keptNames(group.members()));
            case Clone clone -> clone.withReplicas(clone.replicas().stream().filter(each -> !nodes.contains(each.node())).toList());
            case FencingLevel level -> level.withDevices(keptNames(level.devices()));
            case Constraint constraint -> constraint.withResourceSets(this::keptSets);
            case Tag tag -> tag.withReferences(without(tag.references(), cibIds));
            case AclTarget user -> user.withRoles(without(user.roles(), roles));
            case AclGroup group -> group.withRoles(without(group.roles(), roles));
            case AclRole role -> withoutLostPermissions(role);
            case Site _, Network _, ClusterNode _, RemoteNodeEntry _, Bundle _, Alert _, Unmodelled _, Note _ -> element;
        };
    }

    Cluster droppedFrom(Cluster cluster) {
        Corosync corosync = cluster.corosync();
        List<Corosync.Link> links = corosync.links().stream()
                .map(link -> new Corosync.Link(link.number(), kept(link.network()), link.options())).toList();
        return cluster.withCorosync(corosync.withLinks(links));
    }

    private List<String> keptNames(List<String> names) {
        return without(names, resources);
    }

    private static List<String> without(List<String> names, Set<String> gone) {
        return names.stream().filter(name -> !gone.contains(name)).toList();
    }

    /// a set that becomes empty goes
    private List<ResourceSet> keptSets(List<ResourceSet> sets) {
        return sets.stream().filter(set -> !isEmptied(set)).map(set -> set.withResources(keptNames(set.resources()))).toList();
    }

    private boolean isEmptied(ResourceSet set) {
        List<String> members = set.reference().map(sharedSets::get).orElse(set).resources();
        return !members.isEmpty() && resources.containsAll(members);
    }

    /// A permission on a group, clone or bundle also covers its members, so those that stay get one each.
    private AclRole withoutLostPermissions(AclRole role) {
        List<AclRole.Permission> kept = new ArrayList<>();
        for (AclRole.Permission permission : role.permissions()) {
            String target = permission.reference().filter(cibIds::contains).orElse(null);
            if (target == null) {
                kept.add(permission);
            } else if (topology.named(Resource.class, target).isPresent()) {
                Elements elements = topology.elements();
                Elements left = elements.without(elements.ids().stream().filter(lost).toList());
                GoalReferences.heirs(target, elements, left, new HashSet<>())
                        .forEach(heir -> kept.add(Resolution.withoutIds(permission).withReference(Optional.of(heir))));
            }
        }
        return role.withPermissions(kept);
    }

    private Optional<ElementId> kept(Optional<ElementId> id) {
        return id.filter(present -> !lost.test(present));
    }

    private List<ElementId> kept(List<ElementId> all) {
        return all.stream().filter(id -> !lost.test(id)).toList();
    }

    private ManagementController kept(ManagementController controller) {
        return controller.withPort(keptPort(controller.port())).withPower(kept(controller.power()));
    }

    private List<PowerSupply> keptSupplies(List<PowerSupply> supplies) {
        return supplies.stream().map(supply -> new PowerSupply(kept(supply.source()),
                supply.source().filter(lost).isPresent() ? Optional.empty() : supply.outlet())).toList();
    }

    private Optional<Port> keptPort(Optional<Port> port) {
        return port.filter(present -> !lost.test(present.network()))
                .map(present -> new Port(present.network(), kept(present.through()), present.address()));
    }

    private Optional<Integer> keptSharedPort(Host host) {
        return host.portSharedWithBmc().filter(number -> keptPort(Optional.of(host.ports().get(number - 1))).isPresent())
                .map(number -> keptPorts(host.ports().subList(0, number)).size());
    }

    private List<Port> keptPorts(List<Port> ports) {
        List<Port> kept = new ArrayList<>();
        ports.forEach(port -> keptPort(Optional.of(port)).ifPresent(kept::add));
        return kept;
    }

    /// The host or VM that a cluster node or a resource refers to.
    public static Optional<ElementId> machine(Element element) {
        return switch (element) {
            case ClusterNode node -> node.machine();
            case Primitive primitive -> primitive.machine();
            default -> Optional.empty();
        };
    }
}
