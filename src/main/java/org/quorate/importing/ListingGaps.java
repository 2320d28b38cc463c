package org.quorate.importing;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.model.AclGroup;
import org.quorate.model.AclRole;
import org.quorate.model.AclTarget;
import org.quorate.model.Alert;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterElement;
import org.quorate.model.ClusterNode;
import org.quorate.model.ClusterPart;
import org.quorate.model.Components;
import org.quorate.model.Constraint;
import org.quorate.model.FencingLevel;
import org.quorate.model.Group;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Resource;
import org.quorate.model.Tag;
import org.quorate.model.Template;
import org.quorate.model.Topology;
import org.quorate.model.Unmodelled;
import org.quorate.model.Value;

/// Lists the settings that a listing does not print. Importing the listing into a design leaves them unchanged.
final class ListingGaps {

    private final Form form;
    private final Topology topology;
    private final Set<String> kinds;
    /// whether it may be the output of some commands only
    private final boolean isPart;
    private final List<ClusterPart> unknown;
    private final Set<String> named;
    private final List<String> primitives;

    ListingGaps(Imported imported) {
        form = imported.form().orElse(Form.CIB);
        topology = imported.design().topology();
        kinds = topology.all(ClusterElement.class).map(this::kind).collect(Collectors.toSet());
        unknown = topology.cluster().unknown();
        named = topology.all(ClusterElement.class).map(ListingGaps::key).collect(Collectors.toSet());
        primitives = topology.all(Primitive.class).map(Primitive::name).toList();
        isPart = form == Form.PCS_JSON
                || form.isListing() && form != Form.SECTIONS && unknown.isEmpty() && topology.all(ClusterNode.class).findAny().isEmpty();
    }

    /// as pcs has a command for each
    private String kind(ClusterElement element) {
        return element instanceof Primitive primitive && topology.isFenceDevice(primitive) ? "stonith" : Reimport.kind(element);
    }

    private static String key(ClusterElement element) {
        return Reimport.kind(element) + ":" + element.name();
    }

    /// whether it belongs to a part that the import does not know
    private boolean isUnknown(ClusterElement element) {
        List<ClusterPart> parts = switch (element) {
            case ClusterNode _ -> List.of(ClusterPart.NODES);
            case RemoteNodeEntry _ -> List.of(ClusterPart.NODE_ATTRIBUTES);
            case Template _ -> form == Form.SECTIONS ? List.of(ClusterPart.RESOURCES) : unknown;
            case Primitive primitive when topology.isFenceDevice(primitive) -> List.of(ClusterPart.FENCE_DEVICES);
            case Resource _ -> List.of(ClusterPart.RESOURCES);
            case Constraint _ -> List.of(ClusterPart.CONSTRAINTS);
            case FencingLevel _ -> List.of(ClusterPart.FENCING_LEVELS);
            case Tag _ -> List.of(ClusterPart.TAGS);
            case Alert _ -> List.of(ClusterPart.ALERTS);
            case AclRole _, AclTarget _, AclGroup _ -> List.of(ClusterPart.RIGHTS);
            case Unmodelled other when !ClusterPart.in(other.section()).isEmpty() -> ClusterPart.in(other.section());
            default -> unknown;
        };
        return parts.stream().anyMatch(unknown::contains);
    }

    /// What neither a design nor the import into it knows.
    List<ClusterPart> stillUnknown(Topology old) {
        boolean hadNoCib = !old.cluster().importedCib() && old.cluster().properties().isEmpty()
                && old.all(Resource.class).findAny().isEmpty();
        boolean adds = primitives.stream().anyMatch(name -> old.named(Primitive.class, name).isEmpty());
        return isPart ? old.cluster().unknown() : unknown.stream().filter(part -> old.cluster().unknown().contains(part)
                || adds && (part == ClusterPart.PARAMETERS || part == ClusterPart.OPERATIONS)
                || hadNoCib && (part != ClusterPart.NODES || old.all(ClusterNode.class).findAny().isEmpty())).toList();
    }

    boolean isListing() {
        return form.isListing();
    }

    /// Whether the listing would lack an element even if the cluster had it.
    boolean hides(ClusterElement element) {
        if (isUnknown(element)) {
            return !named.contains(key(element));
        }
        boolean isOfPcs = form == Form.PCS || form == Form.PCS_JSON;
        return !kinds.contains(kind(element)) && (isPart || switch (element) {
            case AclRole _, AclTarget _, AclGroup _, RemoteNodeEntry _ -> isOfPcs;
            case Template _ -> isOfPcs || form == Form.HA_CLUSTER;
            case Tag _ -> form == Form.HA_CLUSTER;
            default -> false;
        });
    }

    /// Whether it lacks the attributes and the utilization of nodes.
    boolean hidesNodeAttributes() {
        return form == Form.PCS || form != Form.PCS_COMMANDS && unknown.contains(ClusterPart.NODE_ATTRIBUTES);
    }

    /// Whether it has corosync.conf but for the quorum device.
    boolean hidesQuorumDevice() {
        return unknown.contains(ClusterPart.QUORUM_DEVICES);
    }

    Cluster kept(Cluster old, Cluster fresh) {
        return !isListing() ? fresh : new Cluster(fresh.name(), fresh.corosync(), fresh.sbd(),
                further(old.properties(), said(ClusterPart.PROPERTIES, old.properties(), fresh.properties())),
                said(ClusterPart.RESOURCE_DEFAULTS, old.resourceDefaults(), fresh.resourceDefaults()),
                said(ClusterPart.OPERATION_DEFAULTS, old.operationDefaults(), fresh.operationDefaults()),
                old.validateWith(), old.cibAttributes(), old.sections(), List.of(), old.importedCib());
    }

    ClusterElement kept(ClusterElement old, ClusterElement fresh) {
        if (unknown.contains(ClusterPart.PARAMETERS) && old instanceof Resource && old.getClass() == fresh.getClass()) {
            return switch (fresh) {
                case Primitive now when old instanceof Primitive known && known.template().isEmpty() ->
                        Components.with(known, "agent", now.agent());
                case Group now -> Components.with((Group) old, "members", now.members());
                case Clone now -> Components.with((Clone) old, "child", now.child());
                case Bundle now -> Components.with((Bundle) old, "child", now.child());
                default -> old;
            };
        }
        return switch (fresh) {
            case ClusterNode node when form == Form.PCS_COMMANDS && old instanceof ClusterNode known -> Components.with(
                    Components.with(node, "attributes", said(ClusterPart.NODE_ATTRIBUTES, known.attributes(), node.attributes())),
                    "utilization", said(ClusterPart.NODE_ATTRIBUTES, known.utilization(), node.utilization()));
            case Resource resource when form == Form.PCS_COMMANDS && old instanceof Resource known -> commanded(known, resource);
            case Resource resource when form == Form.PCS && old instanceof Resource known ->
                    resource.withInstanceAttributes(further(known.instanceAttributes(), resource.instanceAttributes()));
            case Resource resource when form == Form.CRMSH && old instanceof Resource known ->
                    resource.withInstanceAttributes(resource.instanceAttributes().stream()
                            .map(set -> set.withPairs(set.pairs().stream().map(pair -> unmasked(known, pair)).toList())).toList());
            // pcs before 0.11.6 prints this kind whether or not the CIB has it
            case OrderConstraint order when form == Form.PCS && order.kind().isEmpty() && old instanceof OrderConstraint known ->
                    Components.with(order, "kind", known.kind().filter("Mandatory"::equals));
            default -> fresh;
        };
    }

    /// no command says a description, a second set, or the operations that pcs copies from the agent
    private Resource commanded(Resource old, Resource fresh) {
        Resource now = fresh.withInstanceAttributes(further(old.instanceAttributes(), fresh.instanceAttributes()))
                .withMetaAttributes(further(old.metaAttributes(), fresh.metaAttributes()));
        if (now instanceof Primitive primitive && old instanceof Primitive known && unknown.contains(ClusterPart.OPERATIONS)) {
            Set<String> written = primitive.operations().stream().map(Operation::name).collect(Collectors.toSet());
            now = primitive.withOperationSet(primitive.operationSet().withList(Stream.concat(primitive.operations().stream(),
                    known.operations().stream().filter(operation -> !written.contains(operation.name()))).toList()));
        }
        return (Resource) Components.with((Record) now, "description", Components.get((Record) old, "description"));
    }

    /// crmsh prints stars for `password_script` too
    private static Nv unmasked(Resource known, Nv pair) {
        return pair.value() instanceof Value.Secret && pair.name().startsWith("passw")
                ? known.instanceAttributes().stream().flatMap(set -> set.pair(pair.name()).stream()).findFirst().orElse(pair) : pair;
    }

    private List<NvSet> said(ClusterPart part, List<NvSet> old, List<NvSet> fresh) {
        return (isPart || unknown.contains(part)) && fresh.isEmpty() ? old : fresh;
    }

    /// only crmsh and cibadmin print the sets after the first
    private List<NvSet> further(List<NvSet> old, List<NvSet> fresh) {
        return form == Form.CRMSH || form == Form.SECTIONS || fresh.size() != 1 ? fresh
                : Stream.concat(fresh.stream(), old.stream().skip(1)).toList();
    }
}
