package org.quorate.simulate.explain;

import java.util.List;
import java.util.Optional;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.schedule.Obstacle;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.whatif.placement.FateReason;
import org.quorate.text.Count;

/// A stopped resource that does not wait for another stopped resource.
///
/// @param resource    a primitive, or the outermost group, clone or bundle around it in which nothing runs
/// @param disabled    the resource itself or the member that `target-role` disables; empty: there is another reason
/// @param obstacle    the constraints that prevent the start, and a running resource that they refer to
/// @param dependents  the resources that are stopped because of it, directly or indirectly, in configuration order
public record RootCause(Resource resource, FateReason reason, Optional<Resource> disabled, Obstacle obstacle,
        List<Resource> dependents) {

    public RootCause {
        dependents = List.copyOf(dependents);
    }

    /// Returns a sentence without its full stop: `lv is disabled (target-role=Stopped)`.
    public String headline() {
        return disabled.map(each -> each.name() + " is disabled (target-role=Stopped)")
                .orElseGet(() -> "%s is stopped because %s".formatted(resource.name(), clause()));
    }

    private String clause() {
        return obstacle.needed().map(needed -> switch (reason) {
            case FateReason.Unplaced(Reason why) when why == Reason.COLOCATION ->
                    "its colocation with %s leaves no eligible node".formatted(needed);
            case FateReason.Unplaced(Reason why) when why == Reason.ORDER ->
                    "its ordering constraint on %s is not satisfied".formatted(needed);
            default -> reason.text();
        }).orElseGet(reason::text);
    }

    /// Returns a sentence that counts the dependents; empty: there are none.
    public Optional<String> consequence() {
        return dependents.isEmpty() ? Optional.empty() : Optional.of(
                "%s on it cannot start.".formatted(Count.of(dependents.size(), "resource that depends", "resources that depend")));
    }

    /// Returns the edit "Enable lv" if the resource is disabled.
    public Optional<Edit> enable() {
        return disabled.map(Enabling::of);
    }
}
