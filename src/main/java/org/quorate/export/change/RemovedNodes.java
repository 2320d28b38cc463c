package org.quorate.export.change;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.cib.XmlElement;
import org.quorate.model.Bundle;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.NaturalId;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Resource;
import org.quorate.model.Topology;

/// The nodes of every kind that the old version has in its CIB or corosync.conf, and that the new version lacks.
///
/// @param leftovers those of them that are only in the CIB, and have no connection: their removal was interrupted
public record RemovedNodes(List<String> names, List<String> leftovers) {

    public static RemovedNodes between(Topology before, Topology after) {
        Set<String> names = namesIn(before);
        names.removeAll(namesIn(after));
        names.removeIf(name -> isBundleNode(name, after));
        // A design that lists no cluster nodes leaves them as they are.
        if (after.all(ClusterNode.class).findAny().isEmpty()) {
            before.all(ClusterNode.class).forEach(node -> names.remove(node.name()));
        }
        Facts old = Facts.of(before);
        return new RemovedNodes(List.copyOf(names), names.stream().filter(name -> old.nodes().find(name).isEmpty()).toList());
    }

    /// Gives a cluster an entry for each remote or guest node of which only its status still has a state or a connection history.
    public static Design withEntriesFrom(XmlElement status, Design cluster) {
        Topology topology = cluster.topology();
        Set<String> names = new LinkedHashSet<>();
        for (XmlElement each : status.all().toList()) {
            if (each.name().equals("node_state") && has(each, "remote_node", "true")) {
                each.attribute("uname").ifPresent(names::add);
            } else if (each.name().equals("lrm_resource") && has(each, "provider", "pacemaker") && has(each, "type", "remote")) {
                each.attribute("id").ifPresent(names::add);
            }
        }
        names.removeAll(namesIn(topology));
        names.removeIf(name -> isBundleNode(name, topology) || topology.named(Resource.class, name).isPresent());
        Elements elements = topology.elements();
        for (String name : names) {
            ElementId id = NaturalId.free(elements, RemoteNodeEntry.class, name);
            elements = elements.with(RemoteNodeEntry.empty(id, name));
        }
        return names.isEmpty() ? cluster : cluster.withTopology(topology.withElements(elements));
    }

    private static boolean has(XmlElement element, String attribute, String value) {
        return element.attribute(attribute).filter(value::equals).isPresent();
    }

    private static boolean isBundleNode(String name, Topology topology) {
        return name.startsWith("pcmk-internal-") || topology.named(Bundle.class, name.replaceFirst("-\\d+$", "")).isPresent();
    }

    private static Set<String> namesIn(Topology topology) {
        Set<String> names = new LinkedHashSet<>();
        topology.all(ClusterNode.class).forEach(node -> names.add(node.name()));
        Facts.of(topology).nodes().all().forEach(node -> names.add(node.name()));
        topology.all(RemoteNodeEntry.class).filter(RemoteNodeEntry::isInCib).forEach(entry -> names.add(entry.name()));
        return names;
    }
}
