package org.quorate.compose.hosts;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.work.Lazy;
import org.quorate.compose.drop.NewRoles;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.PlaceTree;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Resolution;
import org.quorate.model.Site;
import org.quorate.model.Topology;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;

/// A working copy of a design's resolved objects, with the indexes that make each cell quick to read and write.
final class Inventory {

    private final Design design;
    private final Facts facts;
    private final Lazy<NewRoles> fresh;
    private final Map<ElementId, Element> elements = new LinkedHashMap<>();
    /// By type and name, and by type and name in lower case.
    private final Map<List<Object>, ElementId> byName = new HashMap<>();
    /// The node, resource or quorum device on each machine.
    private final Map<ElementId, ElementId> members = new HashMap<>();
    /// The BMC device that is for one node alone, by node name.
    private final Lazy<Map<String, ElementId>> bmcDevices = new Lazy<>(this::findBmcDevices);
    /// Hosts that were created for a node or quorum device, and take over its row.
    private final Map<ElementId, ElementId> lateHosts = new HashMap<>();
    private final Set<ElementId> removed = new LinkedHashSet<>();

    Inventory(Design design, Facts facts) {
        this.design = design;
        this.facts = facts;
        fresh = new Lazy<>(() -> new NewRoles(design, facts));
        Resolution resolution = new Resolution(design.topology());
        design.topology().elements().forEach(element -> put(resolution.of(element)));
        Stream.of(ClusterNode.class, Primitive.class, QuorumDevice.class).<Element>flatMap(design.topology()::all)
                .forEach(member -> machineOf(member).ifPresent(machine -> members.putIfAbsent(machine.id(), member.id())));
    }

    private Map<String, ElementId> findBmcDevices() {
        Map<String, ElementId> devices = new HashMap<>();
        facts.fencing().devices().stream().filter(device -> device.agent() == FenceAgent.CONTROLLER && device.targets().size() == 1)
                .forEach(device -> devices.putIfAbsent(device.targets().iterator().next(), device.primitive().id()));
        return devices;
    }

    /// The design as it was read.
    Topology original() {
        return design.topology();
    }

    /// Of the design as it was read.
    Facts facts() {
        return facts;
    }

    NewRoles fresh() {
        return fresh.get();
    }

    /// The machines, and the nodes and quorum devices that have no machine, in the order of the design.
    List<ElementId> rows(MachineKind kind) {
        return elements.values().stream().filter(element -> kindOf(element).equals(Optional.of(kind))).map(Element::id).toList();
    }

    private Optional<MachineKind> kindOf(Element element) {
        if (element instanceof Machine) {
            return Optional.of(element instanceof Host ? MachineKind.HOST : MachineKind.VM);
        }
        return machineOf(element).isPresent() ? Optional.empty() : switch (Role.of(original(), Optional.of(element))) {
            case CLUSTER_NODE, REMOTE_NODE, QUORUM_DEVICE -> Optional.of(MachineKind.HOST);
            case GUEST_NODE -> Optional.of(MachineKind.VM);
            case OPAQUE_VM, NONE -> Optional.empty();
        };
    }

    Optional<Machine> machineOf(Element element) {
        return find(switch (element) {
            case Machine machine -> Optional.of(machine.id());
            case ClusterNode node -> node.machine();
            case Primitive resource -> resource.machine();
            case QuorumDevice device -> device.place();
            default -> Optional.empty();
        }, Machine.class);
    }

    Optional<Element> memberOn(ElementId machine) {
        return find(Optional.ofNullable(members.get(machine)), Element.class);
    }

    void putMember(ElementId machine, Element member) {
        put(member);
        members.put(machine, member.id());
    }

    /// Adds the machine of a node or quorum device that had none.
    void putMachine(Machine machine, Element member) {
        put(machine);
        putMember(machine.id(), member);
        lateHosts.put(member.id(), machine.id());
    }

    Optional<Primitive> bmcDevice(String node) {
        return find(Optional.ofNullable(bmcDevices.get().get(node)), Primitive.class);
    }

    void putBmcDevice(String node, Primitive device) {
        put(device);
        bmcDevices.get().put(node, device.id());
    }

    <E extends Element> Optional<E> find(Optional<ElementId> id, Class<E> type) {
        return id.filter(each -> !removed.contains(each)).map(elements::get).filter(type::isInstance).map(type::cast);
    }

    Optional<Site> site(Optional<ElementId> place) {
        PlaceTree places = new PlaceTree(id -> find(Optional.of(id), Element.class));
        return find(place.flatMap(places::site), Site.class);
    }

    /// Prefers the exact name to one in another letter case.
    <E extends Element> Optional<E> named(Class<E> type, String name) {
        return find(Optional.ofNullable(byName.get(List.of(type, name)))
                .or(() -> Optional.ofNullable(byName.get(List.of(CellValues.nameKey(name), type)))), type);
    }

    /// The object with a name; it is created if there is none.
    <E extends Element> E provide(Class<E> type, String name, Function<ElementId, E> creation) {
        return named(type, name).orElseGet(() -> {
            E created = creation.apply(fresh().id(type, name));
            put(created);
            return created;
        });
    }

    <E extends Element> Stream<E> all(Class<E> type) {
        return elements.values().stream().filter(type::isInstance).map(type::cast).filter(each -> !removed.contains(each.id()));
    }

    void put(Element element) {
        if (elements.put(element.id(), element) == null) {
            byName.putIfAbsent(List.of(element.getClass(), element.name()), element.id());
            byName.putIfAbsent(List.of(CellValues.nameKey(element.name()), element.getClass()), element.id());
        }
    }

    /// What depends on the object is removed at the end, unless a new node has taken over its name.
    void remove(Element element) {
        removed.add(element.id());
    }

    /// The original instance if nothing has changed.
    Design design() {
        Set<ElementId> order = new LinkedHashSet<>();
        for (ElementId id : elements.keySet()) {
            order.add(lateHosts.getOrDefault(id, id));
            order.add(id);
        }
        Elements changed = Elements.of(order.stream().map(id -> Objects.requireNonNull(elements.get(id))).toList());
        Design kept = Changes.resolved(design, changed);
        return removed.isEmpty() ? kept : Edit.remove("", List.copyOf(removed)).apply(kept);
    }
}
