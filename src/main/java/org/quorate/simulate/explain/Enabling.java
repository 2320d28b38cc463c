package org.quorate.simulate.explain;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.resources.Resources;
import org.quorate.model.Design;
import org.quorate.model.NvSet;
import org.quorate.model.Resource;
import org.quorate.model.Value;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;

/// Enables a resource: removes `target-role=Stopped` from it and its members, and overrides a value that they inherit.
final class Enabling {

    private static final String TARGET_ROLE = "target-role";

    private Enabling() {
    }

    static Edit of(Resource resource) {
        return Edit.of("Enable " + resource.name(), design -> {
            Resources before = Facts.of(design.topology()).resources();
            Design removed = withRole(design, within(before, resource.name()).filter(Enabling::isDisabled).toList(), Optional.empty());
            Facts after = Facts.of(removed.topology());
            return withRole(removed, after.resources().find(resource.name()).stream().flatMap(after.resources()::primitives)
                    .filter(each -> isStopped(
                            after.resources().inherited(each, TARGET_ROLE, after.topology().cluster().resourceDefaults())))
                    .toList(), Optional.of("Started"));
        });
    }

    /// Whether the resource's own meta attributes disable it.
    static boolean isDisabled(Resource resource) {
        return isStopped(NvSet.text(resource.metaAttributes(), TARGET_ROLE));
    }

    private static boolean isStopped(Optional<String> role) {
        return role.filter("Stopped"::equalsIgnoreCase).isPresent();
    }

    private static Stream<Resource> within(Resources resources, String name) {
        return resources.all().filter(each -> Stream.iterate(Optional.of(each), Optional::isPresent,
                at -> at.flatMap(child -> resources.parent(child.name()))).limit(3).anyMatch(at -> at.orElseThrow().name().equals(name)));
    }

    private static Design withRole(Design design, List<? extends Resource> resources, Optional<String> role) {
        Design changed = design;
        for (Resource resource : resources) {
            changed = Changes.element(changed, resource.id(), Resource.class,
                    each -> each.withMetaAttributes(NvSet.with(each.metaAttributes(), TARGET_ROLE, role.map(Value::of))));
        }
        return changed;
    }
}
