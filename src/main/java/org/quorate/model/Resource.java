package org.quorate.model;

import java.util.List;

/// A resource of the CIB's `<resources>` section; its [#name()] is the CIB id.
public sealed interface Resource extends ClusterElement permits Primitive, Group, Clone, Bundle {

    List<NvSet> instanceAttributes();

    List<NvSet> metaAttributes();

    Resource withInstanceAttributes(List<NvSet> newInstanceAttributes);

    Resource withMetaAttributes(List<NvSet> newMetaAttributes);

    /// Returns the names of the resources directly inside it.
    default List<String> children() {
        return switch (this) {
            case Group group -> group.members();
            case Clone clone -> List.of(clone.child());
            case Bundle bundle -> bundle.child().stream().toList();
            case Primitive _ -> List.of();
        };
    }
}
