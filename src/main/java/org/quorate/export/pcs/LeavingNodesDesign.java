package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.fencing.FenceTargets;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Elements;
import org.quorate.model.FencingLevel;
import org.quorate.model.LocationConstraint;
import org.quorate.model.NaturalId;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Template;
import org.quorate.model.Topology;
import org.quorate.model.Value;

/// The intermediate design of a push that precedes the removal of cluster nodes: the later design, and those nodes in standby with their
/// fencing. Their services then move straight to their final places, and a node can be fenced until it has left.
final class LeavingNodesDesign {

    private LeavingNodesDesign() {
    }

    static Design meanwhile(Design before, Design after, Departure departure) {
        Topology wanted = withNodes(before.topology(), after.topology(), departure.names());
        Elements elements = wanted.elements();
        for (FenceDevice device : departure.devices()) {
            Optional<Primitive> shared = wanted.named(Primitive.class, device.name());
            if (shared.isEmpty()) {
                elements = withMissing(elements, partsOf(device.name(), before.topology()));
            } else if (FenceTargets.of(shared.get(), device.description()).isClosed()) {
                Map<String, List<String>> ports = new LinkedHashMap<>();
                departure.targets(device).forEach(node -> ports.put(node, device.ports(node)));
                elements = elements.with(FenceTargets.of(shared.get(), device.description()).extend(ports));
            }
        }
        List<FencingLevel> levels = before.topology().all(FencingLevel.class)
                .filter(level -> level.target() instanceof FencingLevel.NodeTarget(String node) && departure.names().contains(node))
                .toList();
        return after.withTopology(wanted.withElements(withMissing(elements, levels)));
    }

    /// Returns the later topology with the leaving nodes in standby. Their machines may be gone from it.
    static Topology withNodes(Topology before, Topology after, List<String> names) {
        List<ClusterNode> nodes = new ArrayList<>();
        for (ClusterNode node : before.all(ClusterNode.class).filter(each -> names.contains(each.name())).toList()) {
            nodes.add(node.withMachine(Optional.empty()).withAttributes(NvSet.with(node.attributes(), "standby", Optional.of(Value.of(
                    "on")))));
        }
        return after.withElements(withMissing(after.elements(), nodes));
    }

    /// A device with its template and its location constraints.
    private static List<Element> partsOf(String name, Topology topology) {
        Primitive device = topology.named(Primitive.class, name).orElseThrow();
        List<Element> parts = new ArrayList<>();
        device.template().flatMap(template -> topology.named(Template.class, template)).ifPresent(parts::add);
        parts.add(device);
        topology.all(LocationConstraint.class).filter(place -> place.subject().equals(new LocationConstraint.Named(name)))
                .forEach(parts::add);
        return parts;
    }

    private static Elements withMissing(Elements elements, List<? extends Element> additions) {
        Elements all = elements;
        for (Element element : additions) {
            if (all.of(element.getClass()).noneMatch(other -> other.name().equals(element.name()))) {
                all = all.with(!all.contains(element.id()) ? element
                        : (Element) Components.with((Record) element, "id", NaturalId.free(all, element.getClass(), element.name())));
            }
        }
        return all;
    }
}
