package org.quorate.export.change;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.quorate.export.change.ObjectChange.Kind;
import org.quorate.export.change.ObjectChange.Part;
import org.quorate.model.Clone;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Replica;
import org.quorate.model.Topology;

/// Compares how cluster objects are linked to hardware: the machine of a node, the wiring of a fence device, the location of the quorum
/// device and the network of a corosync link. Neither the CIB nor corosync.conf contains these links, or a clone's replicas.
public final class HardwareLinks {

    /// The title of a change to the networks of corosync's links.
    public static final String NETWORKS = "networks of the corosync links";

    /// A reference is compared by id, so that renaming hardware changes only the hardware, and is shown by name.
    private record Linked(Optional<ElementId> element, Map<String, String> ids, Map<String, String> names) {
    }

    private final Topology topology;
    private final Map<String, Linked> objects = new LinkedHashMap<>();

    private HardwareLinks(Topology topology) {
        this.topology = topology;
        topology.all(ClusterNode.class)
                .forEach(node -> object("hardware of node " + node.name(), Optional.of(node.id())).accept("machine", node.machine()));
        topology.all(Primitive.class).forEach(this::addPrimitive);
        topology.all(Clone.class).forEach(this::addReplicas);
        topology.all(QuorumDevice.class)
                .forEach(device -> object("hardware of the quorum device", Optional.of(device.id())).accept("place", device.place()));
        BiConsumer<String, Optional<ElementId>> links = object(NETWORKS, Optional.empty());
        topology.cluster().corosync().links().forEach(link -> links.accept("link " + link.number(), link.network()));
    }

    /// Lists only objects that both designs have: the links of a new or removed object belong to that change.
    static List<ObjectChange> between(Topology before, Topology after) {
        Map<String, Linked> earlier = new HardwareLinks(before).objects;
        List<ObjectChange> changes = new ArrayList<>();
        new HardwareLinks(after).objects.forEach((title, now) -> {
            Linked old = earlier.getOrDefault(title, now);
            List<ValueChange> values = ValueChange.between(old.names(), now.names()).stream()
                    .filter(value -> !Optional.ofNullable(old.ids().get(value.name()))
                            .equals(Optional.ofNullable(now.ids().get(value.name()))))
                    .toList();
            if (!values.isEmpty()) {
                changes.add(new ObjectChange(Part.MACHINE_ROOM, Kind.CHANGED, title, now.element(), values));
            }
        });
        return changes;
    }

    private void addReplicas(Clone clone) {
        Map<String, String> values = new LinkedHashMap<>();
        for (Replica replica : clone.replicas()) {
            if (replica.primary()) {
                values.putIfAbsent("primary", replica.node());
            }
            replica.mode().ifPresent(mode -> values.put("mode of " + replica.node(), mode.name().toLowerCase(Locale.ROOT)));
            replica.site().ifPresent(site -> values.merge("site " + site, replica.node(), (first, next) -> first + " " + next));
        }
        objects.putIfAbsent("replicas of " + clone.name(), new Linked(Optional.of(clone.id()), values, values));
    }

    private void addPrimitive(Primitive primitive) {
        BiConsumer<String, Optional<ElementId>> links = object("hardware of resource " + primitive.name(), Optional.of(primitive.id()));
        links.accept("machine", primitive.machine());
        primitive.wiring().ifPresent(wiring -> {
            links.accept("unit", wiring.unit());
            links.accept("power", wiring.power());
            wiring.port().ifPresent(port -> {
                links.accept("network", Optional.of(port.network()));
                links.accept("through", port.through());
            });
        });
    }

    /// Adds an object, and returns the function that adds a link to it.
    private BiConsumer<String, Optional<ElementId>> object(String title, Optional<ElementId> element) {
        Linked linked = new Linked(element, new LinkedHashMap<>(), new LinkedHashMap<>());
        objects.putIfAbsent(title, linked);
        return (key, target) -> target.ifPresent(id -> {
            linked.ids().put(key, id.value());
            linked.names().put(key, topology.find(id).map(Element::name).orElse(id.value()));
        });
    }
}
