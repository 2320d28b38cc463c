package org.quorate.export.pcs;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.quorate.export.pcs.command.PcsKind;
import org.quorate.export.pcs.command.PcsLimits;
import org.quorate.export.pcs.command.ResourceSteps;
import org.quorate.model.AgentName;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Components;
import org.quorate.model.Group;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;

/// Decides whether pcs can group, clone, ungroup or unclone existing resources that it could not have created.
///
/// These commands move the XML of a resource unchanged, so only the values that differ need the support of pcs.
@NullMarked
final class Regrouping {

    private Regrouping() {
    }

    /// Each list has the outermost resources and all resources in them.
    static boolean isPossible(List<Resource> before, List<Resource> after) {
        return agents(before).equals(agents(after)) && Stream.concat(before.stream(), after.stream()).allMatch(Regrouping::isMovable)
                && after.stream().allMatch(resource -> canReach(resource, before));
    }

    private static Map<String, AgentName> agents(List<Resource> resources) {
        return resources.stream().filter(Primitive.class::isInstance).map(Primitive.class::cast)
                .collect(Collectors.toMap(Primitive::name, Primitive::agent));
    }

    private static boolean isMovable(Resource resource) {
        return PcsLimits.id(resource.name()).isEmpty() && switch (resource) {
            case Primitive primitive -> primitive.template().isEmpty() && !PcsKind.isStonith(primitive)
                    && !PcsKind.isRemote(primitive)
                    && primitive.guestNode().isEmpty();
            case Group group -> !group.members().isEmpty();
            case Clone clone -> !clone.master();
            case Bundle _ -> false;
        };
    }

    private static boolean canReach(Resource wanted, List<Resource> before) {
        Optional<Resource> old = before.stream().filter(resource -> resource.name().equals(wanted.name())).findFirst();
        if (wanted instanceof Primitive && old.equals(Optional.of(wanted))) {
            return true;
        }
        return Stream.concat(old.stream(), Stream.of(wanted)).map(Regrouping::withoutEmptySet).allMatch(ResourceSteps::supportsValuesOf);
    }

    /// pcs leaves an empty set behind when it removes the last meta attribute, and fills that set again later.
    private static Resource withoutEmptySet(Resource resource) {
        List<NvSet> sets = resource.metaAttributes();
        boolean isEmpty = sets.size() == 1 && sets.getFirst().withId(Optional.empty()).equals(NvSet.of());
        return isEmpty ? (Resource) Components.with((Record) resource, "metaAttributes", List.of()) : resource;
    }
}
