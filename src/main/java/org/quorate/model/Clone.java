package org.quorate.model;

import java.util.List;
import java.util.Optional;

/// A resource that runs on several nodes. It is promotable by its meta attribute `promotable`, or by its old form.
///
/// @param child  the name of the primitive or group that is cloned
/// @param master whether it is written in the old form `<master>`, which Pacemaker 3.0 no longer reads
/// @param replicas the replication settings that the design specifies
public record Clone(ElementId id, String name, Optional<String> description, String child, List<NvSet> instanceAttributes,
                    List<NvSet> metaAttributes, boolean master, List<Replica> replicas, Foreign foreign) implements Resource {

    public Clone {
        instanceAttributes = List.copyOf(instanceAttributes);
        metaAttributes = List.copyOf(metaAttributes);
        replicas = List.copyOf(replicas);
    }

    public Clone withReplicas(List<Replica> newReplicas) {
        return new Clone(id, name, description, child, instanceAttributes, metaAttributes, master, newReplicas, foreign);
    }

    public Optional<String> meta(String name) {
        return NvSet.text(metaAttributes, name);
    }

    public boolean isPromotable() {
        return master || meta("promotable").map(CibBoolean::isTrue).orElse(false);
    }

    public Clone withChild(String newChild) {
        return new Clone(id, name, description, newChild, instanceAttributes, metaAttributes, master, replicas, foreign);
    }

    @Override
    public Clone withInstanceAttributes(List<NvSet> newInstanceAttributes) {
        return new Clone(id, name, description, child, newInstanceAttributes, metaAttributes, master, replicas, foreign);
    }

    @Override
    public Clone withMetaAttributes(List<NvSet> newMetaAttributes) {
        return new Clone(id, name, description, child, instanceAttributes, newMetaAttributes, master, replicas, foreign);
    }

    /// How many instances are promoted, if it is promotable.
    public int promotedMax() {
        return meta("promoted-max").or(() -> meta("master-max")).flatMap(Numbers::integer).orElse(1);
    }
}
