package org.quorate.export.drift;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.NodeIds;
import org.quorate.cib.XmlElement;
import org.quorate.cib.outline.CibOutline;
import org.quorate.export.change.Differences;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ObjectKey;
import org.quorate.export.change.SbdValues;
import org.quorate.importing.SmallestChange;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.Group;
import org.quorate.model.QuorumDevice;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Resource;
import org.quorate.model.Topology;

/// Changes a design until [Differences] finds none between it and its cluster, and no further. Each object is compared in a small design of
/// its own, so that the time grows only with the number of objects.
final class ListedChanges {

    private final Design design;
    private final Design cluster;
    private final Topology own;
    private final Topology seen;
    private final Facts ownFacts;
    private final Facts seenFacts;

    /// @param cluster the design with everything that the cluster's files specify
    ListedChanges(Design design, Design cluster) {
        this.design = design;
        this.cluster = cluster;
        own = design.topology();
        seen = cluster.topology();
        ownFacts = Facts.of(own);
        seenFacts = Facts.of(seen);
    }

    /// Returns the cluster's version whole if the design's own ids cannot express it.
    Design applied() {
        Topology topology = withSettings(withObjects());
        Set<ElementId> gone = new HashSet<>(own.elements().ids());
        gone.removeAll(topology.elements().ids());
        Design changed = design.withTopology(topology).withDiagram(gone.isEmpty() ? design.diagram() : design.diagram().without(gone));
        return isSame(changed, cluster) && brokenReferences(seen).containsAll(brokenReferences(topology)) ? changed : cluster;
    }

    /// Objects keep their order, and new ones come last.
    private Elements withObjects() {
        Map<ObjectKey, ElementId> former = listed(cluster, design);
        Map<ObjectKey, ElementId> present = listed(design, cluster);
        Set<ElementId> listed = new HashSet<>(present.values());
        // A fencing level is identified by its target and index, and so can have another id in the cluster.
        Map<ElementId, ElementId> counterparts = new HashMap<>();
        present.forEach((key, id) -> counterparts.put(former.getOrDefault(key, id), id));
        Set<ElementId> paired = new HashSet<>();
        List<Element> elements = new ArrayList<>();
        for (Element element : own.elements()) {
            Optional<Element> other = seen.find(counterparts.getOrDefault(element.id(), element.id()));
            if (other.isPresent() && paired.add(other.get().id())) {
                elements.add(changed(element, (Element) Components.with((Record) other.get(), "id", element.id())));
            } else if (!listed.contains(element.id()) && !(element instanceof QuorumDevice) && !hasLostItsNode(element)) {
                elements.add(element);
            }
        }
        for (Element element : seen.elements()) {
            if (!paired.contains(element.id()) && (listed.contains(element.id()) || element instanceof QuorumDevice)) {
                elements.add(element);
            }
        }
        return Elements.EMPTY.with(elements);
    }

    /// An entry without attributes is no difference, but is deleted with its remote or guest node.
    private boolean hasLostItsNode(Element element) {
        return element instanceof RemoteNodeEntry && ownFacts.nodes().find(element.name()).isPresent()
                && seenFacts.nodes().find(element.name()).isEmpty();
    }

    private static Map<ObjectKey, ElementId> listed(Design before, Design after) {
        Map<ObjectKey, ElementId> elements = new LinkedHashMap<>();
        for (ObjectChange change : Differences.between(before, after)) {
            change.element().ifPresent(id -> elements.put(change.key(), id));
        }
        return elements;
    }

    /// Members of the cluster are left to [#withSettings].
    private Element changed(Element element, Element other) {
        if (isMember(element)) {
            return other;
        }
        Elements contents = Elements.EMPTY.with(Stream.of(element, other).flatMap(this::contents).toList());
        Topology alone = seen.withCluster(Cluster.EMPTY).withElements(contents.with(other));
        return SmallestChange.of(element, other, candidate -> isSame(alone.withElements(contents.with(candidate)), alone));
    }

    /// A CIB has a group, clone or bundle only together with the resources in it.
    private Stream<Element> contents(Element element) {
        List<String> names = switch (element) {
            case Group group -> group.members();
            case Clone clone -> List.of(clone.child());
            case Bundle bundle -> bundle.child().stream().toList();
            default -> List.of();
        };
        List<Element> contents = new ArrayList<>();
        for (String name : names) {
            Optional<Resource> inner = seen.named(Resource.class, name).or(() -> own.named(Resource.class, name));
            inner.ifPresent(contents::add);
            if (element instanceof Clone && inner.orElse(null) instanceof Group group) {
                contents(group).forEach(contents::add);
            }
        }
        return contents.stream();
    }

    /// The cluster's settings, its nodes and its quorum device are compared together, because they share corosync.conf.
    private Topology withSettings(Elements objects) {
        List<Element> members = objects.stream().filter(ListedChanges::isMember).toList();
        List<Element> hosts =
                seen.all(ClusterNode.class).flatMap(node -> node.machine().stream()).flatMap(id -> seen.find(id).stream()).toList();
        Topology wanted = seen.withElements(Elements.EMPTY.with(hosts).with(members));
        Topology result = wanted;
        // The meaning of one setting can depend on another: auto_tie_breaker on have-watchdog, for example.
        for (int pass = 0; pass < 2; pass++) {
            Topology before = result;
            result = before.withCluster(
                    SmallestChange.of(own.cluster(), before.cluster(), candidate -> isSame(before.withCluster(candidate), wanted)));
            for (Element member : members) {
                result = withMember(member.id(), result, wanted);
            }
        }
        return own.withCluster(result.cluster())
                .withElements(objects.with(result.elements().stream().filter(ListedChanges::isMember).toList()));
    }

    private Topology withMember(ElementId id, Topology topology, Topology wanted) {
        Element imported = topology.find(id).orElseThrow();
        Element member = SmallestChange.of(own.find(id).orElse(imported), imported,
                candidate -> isSame(topology.withElements(topology.elements().with(candidate)), wanted));
        return topology.withElements(topology.elements().with(member));
    }

    private static boolean isMember(Element element) {
        return element instanceof ClusterNode || element instanceof QuorumDevice;
    }

    private boolean isSame(Topology one, Topology other) {
        return isSame(cluster.withTopology(one), cluster.withTopology(other));
    }

    private static boolean isSame(Design one, Design other) {
        return Differences.between(SbdValues.withTieBreakerOf(other, one), SbdValues.withTieBreakerOf(one, other)).isEmpty();
    }

    /// Ids are no difference, but a tag, an ACL or a shared set refers to them.
    private static Set<String> brokenReferences(Topology topology) {
        Set<String> defined = new HashSet<>();
        Set<String> used = new HashSet<>();
        for (XmlElement part : CibOutline.of(topology, NodeIds.of(topology)).configuration().all().toList()) {
            part.attribute("id").ifPresent(part.name().equals("obj_ref") ? used::add : defined::add);
            part.attribute("id-ref").or(() -> part.attribute("reference")).ifPresent(used::add);
        }
        used.removeAll(defined);
        return used;
    }
}
