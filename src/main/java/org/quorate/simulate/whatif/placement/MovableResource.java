package org.quorate.simulate.whatif.placement;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.model.Resource;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.BundleReplica;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.PathLimits;
import org.quorate.simulate.schedule.PathLimits.MoveScore;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.schedule.ScoreOrigin;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// The instances of a resource that a move concerns: the promoted ones, the containers of a bundle, or else those of its first member.
public final class MovableResource {

    private final ClusterCondition condition;
    private final String name;
    private final SchedulingProblem problem;
    private final List<String> instances;
    private final List<String> promoted;

    public MovableResource(ClusterCondition condition, Resource resource) {
        this.condition = condition;
        name = resource.name();
        problem = condition.running().problem();
        List<String> running = problem.instancesWithin(resource.name()).stream().filter(condition.placement()::containsKey).toList();
        promoted = running.stream().filter(each -> problem.isPromotable(each) && condition.running().isPromoted(each, node(each))).toList();
        List<String> containers = running.stream().flatMap(each -> problem.replicaOf(each).stream()).map(BundleReplica::container)
                .filter(condition.placement()::containsKey).distinct().toList();
        instances = promoted.isEmpty() && !containers.isEmpty() ? containers : running.stream()
                .filter(each -> Assignment.resource(each).equals(Assignment.resource((promoted.isEmpty() ? running : promoted).getFirst())))
                .toList();
    }

    /// Returns the nodes on which the resource serves.
    public List<String> nodes() {
        return (promoted.isEmpty() ? instances : promoted).stream().map(this::host).distinct().toList();
    }

    private String node(String instance) {
        return Objects.requireNonNull(condition.placement().get(instance), instance);
    }

    private String host(String instance) {
        return node(problem.replicaOf(instance).map(BundleReplica::container).filter(condition.placement()::containsKey).orElse(instance));
    }

    /// Returns the scheduler's input while the constraint of a move exists.
    ClusterState movedTo(String target, ClusterState state) {
        if (instances.isEmpty() || nodes().contains(target)) {
            return state;
        }
        String primitive = Assignment.resource(instances.getFirst());
        if (!promoted.isEmpty()) {
            return instances.stream().filter(each -> host(each).equals(target)).map(this::node)
                    .filter(node -> state.promotionScore(primitive, node) >= 0).findFirst()
                    .map(node -> promotedOn(node, primitive, state)).orElse(state);
        }
        Set<String> banned = new HashSet<>(problem.nodeNames());
        nodes().stream().skip(1).forEach(banned::remove);
        banned.remove(target);
        PathLimits limits = state.limits();
        List<MoveScore> ofMove = banned.stream().filter(node -> !limits.refused(primitive).contains(node))
                .map(node -> new MoveScore(primitive, node, ScoreOrigin.FAILURE)).toList();
        banned.addAll(limits.refused(primitive));
        Map<String, Set<String>> refused = new HashMap<>(limits.refused());
        refused.put(primitive, banned);
        return state.limitedBy(limits.withRefused(refused).withMove(ofMove));
    }

    private ClusterState promotedOn(String node, String primitive, ClusterState state) {
        PathLimits limits = state.limits().withMove(List.of(new MoveScore(name, node, ScoreOrigin.PROMOTION)));
        return state.limitedBy(limits).withAttributes(node, Map.of("master-" + primitive, "INFINITY"));
    }

    /// Whether a plan runs as many instances as before. A move is a preference, so it never stops its resource.
    boolean keepsRunning(Assignment plan) {
        Set<String> primitives = instances.stream().map(Assignment::resource).collect(Collectors.toSet());
        return plan.places().entrySet().stream().filter(each -> primitives.contains(Assignment.resource(each.getKey())))
                .filter(each -> each.getValue().runs()).count() >= instances.size();
    }
}
