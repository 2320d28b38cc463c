package org.quorate.simulate.found;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.quorate.analysis.Facts;
import org.quorate.simulate.Placement;
import org.quorate.simulate.schedule.FailedOperation;

/// What is wrong with one resource instance in a cluster status. The views mark it.
///
/// @param node where the instance is, or where it has failed
public record InstanceTrouble(Kind kind, String node) {

    /// The worst first.
    public enum Kind {
        BLOCKED, FAILED,
        /// It is on an unclean node, and is recovered after the fencing.
        UNCLEAN;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// Returns the instances that stay blocked after the pending recovery, while some nodes are still unclean.
    public static Map<String, InstanceTrouble> blockedOn(Collection<String> unclean, Facts facts) {
        Map<String, InstanceTrouble> blocked = new LinkedHashMap<>();
        FoundState.shown(facts).filter(_ -> !unclean.isEmpty()).ifPresent(found -> of(found).forEach((instance, trouble) -> {
            boolean isWaiting = unclean.contains(trouble.node) || found.fencing(trouble.node).isEmpty();
            if (trouble.kind == Kind.BLOCKED && isWaiting && Placement.estimate(facts).node(instance).isEmpty()) {
                blocked.put(instance, trouble);
            }
        }));
        return blocked;
    }

    /// Returns the troubles by the instance names of [FoundState#placement].
    public static Map<String, InstanceTrouble> of(FoundState found) {
        Map<List<String>, Kind> byResourceAndNode = new HashMap<>();
        Map<String, String> failedOn = new HashMap<>();
        for (FailedOperation failure : found.failures()) {
            if (failure.isCurrent()) {
                byResourceAndNode.put(List.of(failure.resource(), failure.node()), Kind.FAILED);
                failedOn.put(failure.resource(), failure.node());
            }
        }
        found.blocked().forEach(blocked -> byResourceAndNode.put(List.of(blocked.resource(), blocked.node()), Kind.BLOCKED));
        Map<String, InstanceTrouble> troubles = new LinkedHashMap<>();
        found.placement().nodes().forEach((instance, place) -> {
            String resource = found.resource(instance);
            String node = place.orElseGet(() -> failedOn.getOrDefault(resource, ""));
            Kind kind = byResourceAndNode.get(List.of(resource, node));
            if (kind != null || found.fencing(node).isPresent()) {
                troubles.put(instance, new InstanceTrouble(kind == null ? Kind.UNCLEAN : kind, node));
            }
        });
        return troubles;
    }
}
