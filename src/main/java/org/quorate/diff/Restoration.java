package org.quorate.diff;

import java.util.List;
import java.util.Optional;
import org.quorate.export.change.ObjectChange;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterNode;
import org.quorate.model.Corosync;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.SiteLink;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.Removal;
import org.quorate.text.Names;

/// Takes differences back: the later design, with some objects as they were before.
public final class Restoration {

    private Restoration() {
    }

    /// Nothing refers to what is not there afterwards.
    public static Edit of(List<ObjectChange> changes, Design before) {
        return Edit.of("Revert " + Names.listed(changes.stream().map(ObjectChange::title).toList(), 3), after -> {
            Design design = after;
            for (ObjectChange change : changes) {
                design = alone(change, before, design);
            }
            return Removal.withoutDangling(design.withTopology(withNeeded(design.topology(), before.topology())));
        });
    }

    /// One difference and nothing else, although something may refer to what is not there then.
    public static Design alone(ObjectChange change, Design before, Design after) {
        return change.part() == ObjectChange.Part.DESIGN && change.element().isEmpty()
                ? MetadataChanges.restored(change.key(), before, after)
                : after.withTopology(restored(after.topology(), before.topology(), change));
    }

    /// What was there before and cannot be without something that is gone now is as it was, and brings that along: a node its machine.
    private static Topology withNeeded(Topology now, Topology before) {
        Elements elements = now.elements();
        for (Element element : now.elements()) {
            Optional<Element> old = before.find(element.id()).filter(_ -> !now.elements().ids().containsAll(needed(element)));
            if (old.isPresent()) {
                elements = elements.with(old.get()).with(needed(old.get()).stream().filter(id -> !now.elements().contains(id))
                        .flatMap(id -> before.find(id).stream()).toList());
            }
        }
        return now.withElements(elements);
    }

    private static List<ElementId> needed(Element element) {
        return switch (element) {
            case ClusterNode node -> node.machine().stream().toList();
            case Primitive primitive -> primitive.machine().stream().toList();
            case SiteLink link -> List.of(link.from(), link.to());
            default -> List.of();
        };
    }

    private static Topology restored(Topology after, Topology before, ObjectChange change) {
        Optional<ElementId> id = change.element();
        if (id.isPresent()) {
            Optional<Element> old = before.find(id.get());
            return after.withElements(old.isPresent() ? after.elements().with(old.get()) : after.elements().without(List.of(id.get())));
        }
        Cluster old = before.cluster();
        Cluster now = after.cluster();
        return switch (change.key().type()) {
            case PROPERTIES -> after.withCluster(now.withProperties(old.properties()));
            case RESOURCE_DEFAULTS -> after.withCluster(now.withResourceDefaults(old.resourceDefaults()));
            case OPERATION_DEFAULTS -> after.withCluster(now.withOperationDefaults(old.operationDefaults()));
            case LINK_NETWORKS -> after.withCluster(now.withCorosync(now.corosync().withLinks(links(now, old))));
            case SBD -> after.withCluster(now.withSbd(old.sbd()));
            case COROSYNC -> after.withCluster(now.withName(old.name()).withCorosync(old.corosync()))
                    .withElements(withDevices(after.elements(), before).with(nodes(after, before)));
            default -> after;
        };
    }

    /// with the networks that they had
    private static List<Corosync.Link> links(Cluster now, Cluster old) {
        return now.corosync().links().stream().map(link -> new Corosync.Link(link.number(), old.corosync().links().stream()
                .filter(earlier -> earlier.number() == link.number()).findFirst().flatMap(Corosync.Link::network), link.options()))
                .toList();
    }

    /// as corosync's node list had them
    private static List<ClusterNode> nodes(Topology after, Topology before) {
        return after.all(ClusterNode.class).flatMap(now -> before.find(now.id()).filter(ClusterNode.class::isInstance)
                .map(ClusterNode.class::cast).map(old -> now.withNodeId(old.nodeId()).withAddresses(old.addresses()).withVotes(old.votes())
                        .withCorosync(old.corosync())).stream()).toList();
    }

    private static Elements withDevices(Elements after, Topology before) {
        return after.without(after.of(QuorumDevice.class).map(Element::id).toList()).with(before.all(QuorumDevice.class).toList());
    }
}
