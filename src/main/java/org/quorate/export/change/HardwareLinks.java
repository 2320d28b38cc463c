package org.quorate.export.change;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.quorate.export.change.ObjectChange.Kind;
import org.quorate.export.change.ObjectChange.Part;
import org.quorate.export.change.ObjectKey.Type;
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

    /// A reference is compared by id, so that renaming hardware changes only the hardware, and is shown by name.
    private record Linked(Optional<ElementId> element, Map<ValueKey, String> ids, Map<ValueKey, String> names) {
    }

    private final Topology topology;
    private final UnaryOperator<ElementId> comparedId;
    private final Map<ObjectKey, Linked> objects = new LinkedHashMap<>();

    private HardwareLinks(Topology topology, UnaryOperator<ElementId> comparedId) {
        this.topology = topology;
        this.comparedId = comparedId;
        topology.all(ClusterNode.class)
                .forEach(node -> object(Type.NODE_HARDWARE.key(node.name()), Optional.of(node.id())).accept("machine", node.machine()));
        topology.all(Primitive.class).forEach(this::addPrimitive);
        topology.all(Clone.class).forEach(this::addReplicas);
        topology.all(QuorumDevice.class)
                .forEach(device -> object(Type.QUORUM_DEVICE_HARDWARE.key(), Optional.of(device.id())).accept("place", device.place()));
        BiConsumer<String, Optional<ElementId>> links = object(Type.LINK_NETWORKS.key(), Optional.empty());
        topology.cluster().corosync().links().forEach(link -> links.accept("link " + link.number(), link.network()));
    }

    /// Lists only objects that both designs have: the links of a new or removed object belong to that change.
    ///
    /// @param laterId gives the id that hardware of the earlier design has in the later one
    static List<ObjectChange> between(Topology before, Topology after, UnaryOperator<ElementId> laterId) {
        Map<ObjectKey, Linked> earlier = new HardwareLinks(before, laterId).objects;
        List<ObjectChange> changes = new ArrayList<>();
        new HardwareLinks(after, id -> id).objects.forEach((key, now) -> {
            Linked old = earlier.getOrDefault(key, now);
            List<ValueChange> values = ValueChange.between(old.names(), now.names()).stream()
                    .filter(value -> !Optional.ofNullable(old.ids().get(value.key()))
                            .equals(Optional.ofNullable(now.ids().get(value.key()))))
                    .toList();
            if (!values.isEmpty()) {
                changes.add(new ObjectChange(Part.MACHINE_ROOM, Kind.CHANGED, key, key.noun(), key.name(), now.element(), values));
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
        objects.putIfAbsent(Type.REPLICAS.key(clone.name()),
                new Linked(Optional.of(clone.id()), ValueKey.byKey(values), ValueKey.byKey(values)));
    }

    private void addPrimitive(Primitive primitive) {
        BiConsumer<String, Optional<ElementId>> links = object(Type.RESOURCE_HARDWARE.key(primitive.name()), Optional.of(primitive.id()));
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
    private BiConsumer<String, Optional<ElementId>> object(ObjectKey key, Optional<ElementId> element) {
        Linked linked = new Linked(element, new LinkedHashMap<>(), new LinkedHashMap<>());
        objects.putIfAbsent(key, linked);
        return (option, target) -> target.ifPresent(id -> {
            linked.ids().put(ValueKey.of(option), comparedId.apply(id).value());
            linked.names().put(ValueKey.of(option), topology.find(id).map(Element::name).orElse(id.value()));
        });
    }
}
