package org.quorate.model.edit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.quorate.model.ElementId;
import org.quorate.model.NvSet;
import org.quorate.model.Resolution;
import org.quorate.model.Resource;
import org.quorate.model.Topology;

/// Lets a resource keep the attributes that it inherited from a deleted group, clone or bundle, such as `target-role`.
///
/// Source: lib/pengine/complex.c (`get_meta_attributes`, `get_rsc_attributes`)
public final class Unwrapping {

    public static final Set<String> PROMOTION_OPTIONS =
            Set.of("promotable", "promoted-max", "promoted-node-max", "master-max", "master-node-max");
    private static final Set<String> OTHER_OPTIONS =
            Set.of("clone-max", "clone-min", "clone-node-max", "globally-unique", "interleave", "notify", "ordered", "collocated");
    private static final String TARGET_ROLE = "target-role";

    private Unwrapping() {
    }

    /// Returns the remaining resources that lose their parent, each with the attributes that it must now have itself.
    static List<Resource> orphans(Topology topology, Set<ElementId> gone) {
        Map<String, Resource> parents = new HashMap<>();
        for (Resource parent : topology.all(Resource.class).toList()) {
            parent.children().forEach(child -> parents.merge(child, parent, (first, other) -> gone.contains(first.id()) ? other : first));
        }
        Resolution resolution = new Resolution(topology);
        List<Resource> orphans = new ArrayList<>();
        for (Resource stored : topology.all(Resource.class).filter(each -> !gone.contains(each.id())).toList()) {
            Resource heir = stored;
            List<Resource> passed = new ArrayList<>();
            for (Resource parent = parents.get(stored.name()); parent != null && gone.contains(parent.id())
                    && !passed.contains(parent); parent = parents.get(parent.name())) {
                passed.add(parent);
                heir = withInherited(heir, resolution.of(heir), Resolution.withoutIds(resolution.of(parent)));
            }
            if (!heir.equals(stored)) {
                orphans.add(heir);
            }
        }
        return orphans;
    }

    private static Resource withInherited(Resource stored, Resource resolved, Resource parent) {
        List<NvSet> meta = new ArrayList<>(stored.metaAttributes());
        meta.addAll(inheritedMeta(resolved, parent));
        List<NvSet> parameters = new ArrayList<>(stored.instanceAttributes());
        parameters.addAll(inheritedParameters(resolved, parent));
        return stored.withMetaAttributes(meta).withInstanceAttributes(parameters);
    }

    /// Returns the meta attributes of a parent that count for its child, without those that describe the parent itself.
    public static List<NvSet> inheritedMeta(Resource child, Resource parent) {
        // Pacemaker refuses the other roles outside a promotable clone.
        boolean hasPlainRole = NvSet.text(parent.metaAttributes(), TARGET_ROLE).orElse("").matches("(?i)|started|stopped");
        return without(parent.metaAttributes(), name -> PROMOTION_OPTIONS.contains(name) || OTHER_OPTIONS.contains(name)
                || (name.equals(TARGET_ROLE) && !hasPlainRole) || overrides(child.metaAttributes(), name));
    }

    public static List<NvSet> inheritedParameters(Resource child, Resource parent) {
        return without(parent.instanceAttributes(), name -> overrides(child.instanceAttributes(), name));
    }

    private static boolean overrides(List<NvSet> own, String name) {
        return NvSet.value(own, name).isPresent();
    }

    /// Removes the pairs with some names, and the sets that become empty.
    public static List<NvSet> without(List<NvSet> sets, Predicate<String> isRemoved) {
        return sets.stream().map(set -> set.withPairs(set.pairs().stream().filter(pair -> !isRemoved.test(pair.name())).toList()))
                .filter(set -> !set.pairs().isEmpty() || set.reference().isPresent()).toList();
    }
}
