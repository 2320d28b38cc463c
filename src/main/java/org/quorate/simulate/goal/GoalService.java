package org.quorate.simulate.goal;

import java.util.Optional;
import org.quorate.model.Resource;
import org.quorate.simulate.DisabledResources;

/// A service in the matrix.
///
/// @param type      a short description: `group of 3`, `promotable`, `in a guest node`
/// @param instances the number of instances that run before any failure
/// @param disabled  the service itself if it is disabled, or the disabled resource that keeps it stopped
/// @param isUnmanaged whether it has no instance only because it, or a resource that it needs, is unmanaged. It may really run
public record GoalService(Resource resource, String type, int instances, Optional<String> disabled, boolean isUnmanaged) {

    public GoalService(Resource resource, String type, int instances) {
        this(resource, type, instances, Optional.empty(), false);
    }

    public boolean isDisabled() {
        return disabled.filter(name()::equals).isPresent();
    }

    /// Returns `needs disabled lv`, if that keeps it stopped.
    public Optional<String> need() {
        return disabled.filter(_ -> !isDisabled()).map(DisabledResources::needs);
    }

    public String name() {
        return resource.name();
    }
}
