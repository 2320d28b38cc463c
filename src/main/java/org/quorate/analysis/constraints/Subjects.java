package org.quorate.analysis.constraints;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.resources.Resources;
import org.quorate.model.Constraint;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.ResourcePattern;

/// Finds the primitives that a constraint applies to: by name, tag, template or pattern, or through their group, clone or bundle.
public final class Subjects {

    private Subjects() {
    }

    /// @param constraint with its shared sets resolved
    public static Set<Primitive> of(Constraint constraint, Resources resources) {
        Set<Primitive> primitives = new LinkedHashSet<>();
        selected(constraint, resources).flatMap(resources::primitives).forEach(primitives::add);
        return primitives;
    }

    private static Stream<Resource> selected(Constraint constraint, Resources resources) {
        if (constraint instanceof LocationConstraint location && location.subject() instanceof LocationConstraint.Pattern(String regex)) {
            ResourcePattern pattern = new ResourcePattern(regex);
            return resources.topLevel().filter(resource -> pattern.matches(resource.name()));
        }
        return constraint.resources().stream().flatMap(name -> resources.meant(name).stream())
                .flatMap(name -> resources.find(name).stream());
    }
}
