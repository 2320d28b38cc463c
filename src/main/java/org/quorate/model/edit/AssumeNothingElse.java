package org.quorate.model.edit;

import java.util.List;
import org.quorate.model.ClusterNode;
import org.quorate.model.ClusterPart;
import org.quorate.model.Design;
import org.quorate.model.Primitive;

/// Edits that treat the parts of a cluster missing from its files as empty.
public final class AssumeNothingElse {

    private AssumeNothingElse() {
    }

    /// The design of a cluster that has nothing but what the files say; the same object if they leave nothing open.
    public static Design none(Design design) {
        List<ClusterPart> unknown = design.topology().cluster().unknown();
        List<ClusterPart> left = unknown.stream().filter(part -> cannotBeNone(design, part)).toList();
        return left.equals(unknown) ? design : Changes.cluster(design, cluster -> cluster.withUnknown(left));
    }

    /// A cluster has nodes, and resources have parameters and operations, whether a text says them or not.
    private static boolean cannotBeNone(Design design, ClusterPart part) {
        return switch (part) {
            case NODES -> design.topology().all(ClusterNode.class).findAny().isEmpty();
            case PARAMETERS, OPERATIONS -> design.topology().all(Primitive.class).findAny().isPresent()
                    || !design.topology().cluster().unknown().containsAll(List.of(ClusterPart.RESOURCES, ClusterPart.FENCE_DEVICES));
            default -> false;
        };
    }
}
