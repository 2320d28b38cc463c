package org.quorate.cli;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.ClusterElement;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Names;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Topology;
import org.quorate.model.edit.References;

/// Finds the objects that a name after `--select` means.
final class SelectedObjects {

    private final Topology topology;
    private final Facts facts;
    private final Names names;

    SelectedObjects(Topology topology) {
        this.topology = topology;
        facts = Facts.of(topology);
        names = Names.of(topology.elements());
    }

    boolean exists(String name) {
        return !names.find(name).isEmpty() || facts.nodes().find(name).isPresent()
                || ElementId.isValid(name) && topology.find(ElementId.of(name)).isPresent();
    }

    /// Returns the one object that has this name or id.
    ElementId any(String name) throws Refusal {
        List<Element> found = names.find(name);
        if (found.isEmpty() && ElementId.isValid(name)) {
            found = topology.find(ElementId.of(name)).stream().toList();
        }
        return single(name, found);
    }

    /// The same for a format without hardware. A host or VM means its node or resource, and a remote or guest node includes its entry.
    List<ElementId> inCluster(String name) throws Refusal {
        Set<Element> found = new LinkedHashSet<>();
        facts.nodes().find(name).flatMap(node -> topology.find(node.element())).ifPresent(found::add);
        topology.all(ClusterElement.class).filter(each -> each.name().equals(name) && !(each instanceof RemoteNodeEntry))
                .forEach(found::add);
        if (found.isEmpty()) {
            topology.all(ClusterElement.class).filter(each -> isOnMachine(each, name)).forEach(found::add);
        }
        if (found.isEmpty()) {
            return List.of(any(name));
        }
        ElementId chosen = single(name, List.copyOf(found));
        List<ElementId> ids = new ArrayList<>(List.of(chosen));
        // The name of a VM's resource means only that resource.
        Optional<Node> node = facts.nodes().all().stream().filter(each -> each.element().equals(chosen))
                .filter(each -> each.name().equals(name) || !found.iterator().next().name().equals(name)).findFirst();
        node.flatMap(each -> topology.named(RemoteNodeEntry.class, each.name())).filter(RemoteNodeEntry::isInCib)
                .ifPresent(entry -> ids.add(entry.id()));
        return ids;
    }

    private boolean isOnMachine(Element element, String machine) {
        return References.machine(element).flatMap(topology::find).filter(each -> each.name().equals(machine)).isPresent();
    }

    private ElementId single(String name, List<Element> found) throws Refusal {
        if (found.isEmpty()) {
            throw new Refusal("The design has no object named " + name + ".");
        }
        if (found.size() > 1) {
            throw new Refusal("The name %s is ambiguous. Specify %s.".formatted(name,
                    found.stream().map(names::of).collect(Collectors.joining(" or "))));
        }
        return found.getFirst().id();
    }
}
