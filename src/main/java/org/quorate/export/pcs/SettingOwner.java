package org.quorate.export.pcs;

import java.util.List;
import java.util.Optional;
import org.quorate.export.cib.SettingList;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.NaturalId;
import org.quorate.model.NvSet;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Resource;
import org.quorate.model.Topology;
import org.quorate.text.Identifiers;

/// The cluster, a node or a resource, as the holder of values that operators switch.
///
/// @param name empty for the cluster
record SettingOwner(Kind kind, String name) {

    static final String LIST = SettingList.FILE;
    static final SettingOwner CLUSTER = new SettingOwner(Kind.CLUSTER, "");

    enum Kind {
        CLUSTER, NODE, RESOURCE;

        String word() {
            return Identifiers.of(this);
        }
    }

    /// The names of the values that operators switch on such an object.
    List<String> settings() {
        return SettingList.of(kind.word());
    }

    /// `node birch`
    String label() {
        return kind == Kind.CLUSTER ? kind.word() : kind.word() + " " + name;
    }

    /// Identifies one of its settings to the runner.
    String key(String setting) {
        return label() + " " + setting;
    }

    /// Finds its element in a CIB.
    String xpath() {
        return switch (kind) {
            case CLUSTER -> "//crm_config";
            case NODE -> "//nodes/node[@uname='%s']".formatted(name);
            case RESOURCE -> "//resources//*[@id='%s']".formatted(name);
        };
    }

    List<NvSet> sets(Topology topology) {
        return switch (kind) {
            case CLUSTER -> topology.cluster().properties();
            case NODE -> topology.named(ClusterNode.class, name).map(ClusterNode::attributes)
                    .or(() -> topology.named(RemoteNodeEntry.class, name).map(RemoteNodeEntry::attributes)).orElse(List.of());
            case RESOURCE -> topology.named(Resource.class, name).map(Resource::metaAttributes).orElse(List.of());
        };
    }

    Topology withSets(Topology topology, List<NvSet> sets) {
        return switch (kind) {
            case CLUSTER -> topology.withCluster(topology.cluster().withProperties(sets));
            case NODE -> put(topology, node(topology, sets));
            case RESOURCE -> put(topology, topology.named(Resource.class, name).orElseThrow().withMetaAttributes(sets));
        };
    }

    /// A remote or guest node gets its entry with its first attribute.
    private Element node(Topology topology, List<NvSet> attributes) {
        Optional<ClusterNode> member = topology.named(ClusterNode.class, name);
        if (member.isPresent()) {
            return member.get().withAttributes(attributes);
        }
        ElementId free = NaturalId.free(topology.elements(), RemoteNodeEntry.class, name);
        return topology.named(RemoteNodeEntry.class, name).orElse(RemoteNodeEntry.empty(free, name))
                .withAttributes(attributes);
    }

    static Topology put(Topology topology, Element element) {
        return topology.withElements(topology.elements().with(element));
    }
}
