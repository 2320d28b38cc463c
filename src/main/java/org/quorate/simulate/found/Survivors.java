package org.quorate.simulate.found;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.nodes.Node;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.schedule.ReportedStatus;
import org.quorate.simulate.whatif.fencing.PendingFencing;

/// What still works outside the unclean nodes, and what the pending recovery leaves of it. Instances are compared by resource and node,
/// because their numbers do not identify them.
final class Survivors {

    private final FoundState found;
    private final ReportedStatus status;
    private final Assignment after;
    private final Map<String, Set<String>> working = new LinkedHashMap<>();
    private final Set<String> promoted = new HashSet<>();
    private final Set<String> promotedOnUnclean = new HashSet<>();
    private final Set<String> remaining = new HashSet<>();
    private final Set<String> intended = new HashSet<>();

    /// @param after the placement once the recovery is stable
    Survivors(FoundState found, ReportedStatus status, Assignment after) {
        this.found = found;
        this.status = status;
        this.after = after;
        Set<String> lostGuests = new HashSet<>();
        found.fencing().forEach(fencing -> status.problem().container(fencing.node()).ifPresent(lostGuests::add));
        status.present().nodes().forEach((instance, node) -> {
            if (found.isWorkload(instance) && !lostGuests.contains(instance)) {
                addPresent(instance, node);
            }
        });
        after.places().forEach((instance, placed) -> {
            if (found.isWorkload(instance)) {
                addLater(instance, placed);
            }
        });
    }

    private void addPresent(String instance, String node) {
        String resource = found.resource(instance);
        if (isClean(node) && status.state().node(node).online()) {
            working.computeIfAbsent(resource, _ -> new LinkedHashSet<>()).add(node);
        }
        if (found.placement().promoted().contains(instance)) {
            (isClean(node) ? promoted : promotedOnUnclean).add(resource);
        }
    }

    private void addLater(String instance, Placed placed) {
        boolean cannotStop = placed.stuck() || placed.reason().equals(Optional.of(Reason.HELD)) || status.state().isBlocked(instance);
        if (placed.runs() || (cannotStop && placed.before().stream().anyMatch(this::isClean))) {
            remaining.add(found.resource(instance));
        }
        if (placed.reason().equals(Optional.of(Reason.TARGET_ROLE))) {
            intended.add(found.resource(instance));
        }
    }

    boolean isClean(String node) {
        return found.fencing(node).isEmpty();
    }

    /// Whether a resource has an instance outside the unclean nodes, now and after the recovery.
    boolean keepsWorking(String resource) {
        return working.containsKey(resource) && remaining.contains(resource);
    }

    /// Whether all promoted instances of a resource are on unclean nodes.
    boolean lacksPromoted(String resource) {
        return promotedOnUnclean.contains(resource) && !promoted.contains(resource);
    }

    /// Returns the enabled resources whose last working instances stop, with the nodes of these instances.
    Map<String, List<String>> stopping() {
        Map<String, List<String>> stopping = new LinkedHashMap<>();
        working.forEach((resource, nodes) -> {
            if (!remaining.contains(resource) && !intended.contains(resource)) {
                stopping.put(resource, List.copyOf(nodes));
            }
        });
        return stopping;
    }

    /// Whether the next transition leaves a resource alone, which a later one stops because a fencing has failed.
    boolean stopsOnRetry(String resource) {
        return found.fencing().stream().anyMatch(fencing -> !fencing.canSucceed()) && status.plan().places().entrySet().stream()
                .filter(each -> found.resource(each.getKey()).equals(resource) && !each.getValue().before().isEmpty())
                .allMatch(each -> each.getValue().runs() && !each.getValue().starts());
    }

    /// Whether an active instance has a promotion score that allows its promotion.
    boolean canBePromoted(String resource) {
        return status.present().nodes().entrySet().stream().anyMatch(each -> found.resource(each.getKey()).equals(resource)
                && Stream.of(each.getValue(), found.host(each.getValue())).anyMatch(node -> status.allowsPromotion(each.getKey(), node)));
    }

    boolean stopForQuorum() {
        return !found.hasQuorum() && after.places().values().stream().anyMatch(each -> each.reason().equals(Optional.of(Reason.QUORUM)));
    }

    /// Whether a guest node is fenced, and Pacemaker does not start its VM again.
    boolean staysDown(PendingFencing fencing) {
        boolean isVm = fencing.target().kind() == Node.Kind.GUEST && !status.isOfBundle(fencing.node());
        return isVm && fencing.canSucceed() && !after.nodes().containsKey(fencing.node());
    }
}
