package org.quorate.layout;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.analysis.nodes.Node;
import org.quorate.layout.Box.Kind;
import org.quorate.model.Bundle;
import org.quorate.model.Design;
import org.quorate.model.Diagram.Spot;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Note;
import org.quorate.model.Pdu;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Resource;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.Placement;

/// Puts a [Containment] together, from the outside to the inside.
final class ContainmentBuilder {

    private static final Set<Kind> PLACES = EnumSet.of(Kind.SITE, Kind.RACK, Kind.ROOT);

    private final Design design;
    private final Topology topology;
    private final Facts facts;
    private final Placement placement;
    private final Family family;
    private final Map<String, BoxId> nodeBoxes = new HashMap<>();
    private final Map<ElementId, BoxId> standIns = new LinkedHashMap<>();
    private final Map<ElementId, List<BoxId>> instances = new HashMap<>();
    private final Map<BoxId, MachineRole> roles = new HashMap<>();
    private BoxId common = BoxId.ROOT;

    ContainmentBuilder(Design design, Facts facts, Placement placement) {
        this.design = design;
        this.topology = design.topology();
        this.facts = facts;
        this.placement = placement;
        this.family = new Family(design.diagram().spots().entrySet().stream().filter(spot -> spot.getValue().folded())
                .map(Map.Entry::getKey).collect(Collectors.toSet()));
    }

    Containment build() {
        addPlaces();
        addHosts();
        common = common();
        addFixedMachines();
        addEquipment();
        addNetworks();
        new ManagedBoxes(topology, facts, placement, this).add();
        topology.all(QuorumDevice.class).forEach(device ->
                add(device.id(), Kind.QUORUM_DEVICE, device.place().map(BoxId::of).filter(family::contains).orElse(BoxId.ROOT), 0));
        new FenceBoxes(facts, design.diagram(), this, common).add();
        topology.all(Resource.class).forEach(this::representByMember);
        topology.all(Note.class).forEach(note -> add(note.id(), Kind.NOTE, BoxId.ROOT, lines(note)));
        topology.all(RemoteNodeEntry.class).forEach(entry -> nodeBox(entry.name()).ifPresent(box -> standIns.put(entry.id(), box)));
        Box root = CablingPlan.addTo(family.tree(), topology, false);
        return new Containment(root, java.util.Collections.unmodifiableMap(standIns), Map.copyOf(instances),
                root.all().filter(this::isPromoted).map(Box::id).collect(Collectors.toUnmodifiableSet()), placement, false,
                Map.copyOf(roles), false);
    }

    private boolean isPromoted(Box box) {
        return box.kind() == Kind.GROUP ? box.children().stream().anyMatch(this::isPromoted) : placement.promoted().contains(box.id().part());
    }

    private void addPlaces() {
        topology.all(Site.class).forEach(site -> add(site.id(), Kind.SITE, BoxId.ROOT, 0));
        topology.all(Rack.class).forEach(rack -> add(rack.id(), Kind.RACK, place(rack.site()), 0));
    }

    /// The only site, or the only one in which hosts stand.
    private BoxId common() {
        List<BoxId> sites = topology.all(Site.class).map(Site::id).map(BoxId::of).toList();
        Set<BoxId> manned = topology.all(Host.class).map(host -> site(BoxId.of(host.id()))).collect(Collectors.toSet());
        return sites.size() == 1 ? sites.getFirst() : manned.size() == 1 ? manned.iterator().next() : BoxId.ROOT;
    }

    /// Hosts, and the nodes of which no machine is known.
    private void addHosts() {
        int spareRows = hasMovableResources() ? 1 : 0;
        for (Host host : topology.all(Host.class).toList()) {
            add(host.id(), Kind.HOST, place(host.place()), facts.nodes().role(host.id()) == MachineRole.MEMBER ? spareRows : 0);
            roles.put(BoxId.of(host.id()), facts.nodes().role(host.id()));
            if (!host.supplies().isEmpty() || host.memory().isPresent()) {
                family.addFoot(BoxId.of(host.id()));
            }
        }
        for (Node node : facts.nodes().all()) {
            if (node.kind() != Node.Kind.GUEST && node.machine().filter(this::isMachine).isEmpty()) {
                add(node.element(), Kind.HOST, BoxId.ROOT, node.isClusterNode() ? spareRows : 0);
                roles.put(BoxId.of(node.element()), node.isClusterNode() ? MachineRole.MEMBER : MachineRole.REMOTE);
                nodeBoxes.putIfAbsent(node.name(), BoxId.of(node.element()));
            }
        }
    }

    /// Without them, nothing can arrive on a host in a what-if.
    private boolean hasMovableResources() {
        return topology.all(Primitive.class).count() > facts.fencing().devices().size() || topology.all(Bundle.class).findAny().isPresent();
    }

    /// A node that is a VM names its ports in a row of their own.
    private int rows(VirtualMachine vm) {
        return vm.isInZone() || !vm.ports().isEmpty() && facts.nodes().role(vm.id()) != MachineRole.OUTSIDE ? 1 : 0;
    }

    /// A row for each volume, for the mirrors of a volume, and for each mirror of another storage's volume.
    private int rows(SharedStorage storage) {
        long mirrored = storage.luns().stream().filter(lun -> !lun.mirrors().isEmpty()).count();
        long mirrors = topology.all(SharedStorage.class).flatMap(other -> other.luns().stream())
                .filter(lun -> lun.mirrors().contains(storage.id())).count();
        return storage.luns().size() + (int) (mirrored + mirrors);
    }

    /// Virtual machines that the cluster does not move, and the nodes on machines.
    private void addFixedMachines() {
        topology.all(VirtualMachine.class).filter(vm -> !facts.nodes().role(vm.id()).isManaged()).forEach(vm ->
                add(vm.id(), Kind.VM, vm.place().map(BoxId::of).filter(family::contains).orElse(BoxId.ROOT), rows(vm)));
        for (Node node : facts.nodes().all()) {
            node.machine().filter(this::isMachine).ifPresent(machine -> {
                nodeBoxes.putIfAbsent(node.name(), BoxId.of(machine));
                standIns.putIfAbsent(node.element(), BoxId.of(machine));
            });
        }
    }

    private boolean isMachine(ElementId id) {
        return topology.find(id).filter(element -> element instanceof Host || element instanceof VirtualMachine).isPresent();
    }

    private void addEquipment() {
        topology.all(SharedStorage.class).forEach(storage -> add(storage.id(), Kind.STORAGE, place(storage.place()), rows(storage)));
        topology.all(Pdu.class).forEach(pdu -> add(pdu.id(), Kind.PDU, place(pdu.rack()), 0));
    }

    /// A network without any switch has one box in their stead, in the innermost place that holds all its ports.
    private void addNetworks() {
        topology.all(Switch.class).forEach(device -> add(device.id(), Kind.SWITCH, place(device.place()), NetworkBoxes.rows(device, topology).size()));
        topology.all(SiteLink.class).forEach(link -> add(link.id(), Kind.SITE_LINK, BoxId.ROOT, 0));
        Map<ElementId, BoxId> served = new HashMap<>();
        Cable.OfPorts ports = new Cable.OfPorts(topology);
        for (Element element : topology.all(Element.class).toList()) {
            for (Cable cable : ports.of(element)) {
                cable.to().filter(to -> cable.network().equals(Optional.of(to)))
                        .ifPresent(network -> served.merge(network, place(Optional.of(element.id())), this::commonPlace));
            }
        }
        for (Network network : NetworkBoxes.inOrder(topology)) {
            if (served.containsKey(network.id())) {
                family.add(BoxId.of(network.id()), Kind.SWITCH, served.get(network.id()), 1);
                standsFor(network.id(), BoxId.of(network.id()));
            }
            family.add(NetworkBoxes.inList(network.id()), Kind.NETWORK, BoxId.ROOT);
            standsFor(network.id(), NetworkBoxes.inList(network.id()));
        }
    }

    private BoxId commonPlace(BoxId one, BoxId other) {
        return one.equals(other) ? one : site(one).equals(site(other)) ? site(one) : BoxId.ROOT;
    }

    private BoxId site(BoxId box) {
        return family.nearest(box, EnumSet.of(Kind.SITE)).orElse(BoxId.ROOT);
    }

    /// The box of a place; that around it for a place inside a machine; the root when nothing is known.
    private BoxId place(Optional<ElementId> place) {
        return place.map(BoxId::of).filter(family::contains).flatMap(box -> family.nearest(box, PLACES)).orElse(BoxId.ROOT);
    }

    void add(ElementId id, Kind kind, BoxId parent, int rows) {
        family.add(shown(id), kind, parent, rows);
    }

    /// The element's own box, which from now on stands for it.
    BoxId shown(ElementId id) {
        standIns.putIfAbsent(id, BoxId.of(id));
        return BoxId.of(id);
    }

    void standsFor(ElementId id, BoxId box) {
        standIns.putIfAbsent(id, box);
        instances.computeIfAbsent(id, _ -> new ArrayList<>()).add(box);
    }

    /// A group or clone without a box, such as one of fence devices, is found at its first member.
    private void representByMember(Resource resource) {
        facts.resources().primitives(resource).map(member -> standIns.get(member.id())).filter(Objects::nonNull).findFirst()
                .ifPresent(box -> standIns.putIfAbsent(resource.id(), box));
    }

    /// The box of a node that is in the tree already.
    Optional<BoxId> nodeBox(String node) {
        return Optional.ofNullable(nodeBoxes.get(node)).filter(family::contains);
    }

    void nodeRunsIn(String node, BoxId box) {
        nodeBoxes.putIfAbsent(node, box);
    }

    Family family() {
        return family;
    }

    /// Where things stand that cannot run.
    BoxId tray() {
        BoxId tray = common.part("not placed");
        family.add(tray, Kind.TRAY, common);
        return tray;
    }

    private int lines(Note note) {
        return NoteLines.count(note.shownText(), design.diagram().spot(note.id()).flatMap(Spot::size));
    }
}
