package org.quorate.diff;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.model.Primitive;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.FreshStart;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.schedule.Scheduler;
import org.quorate.simulate.schedule.SchedulingProblem;

/// Collects the nodes on which a resource stops during any stage of a change. If it runs there again in the end, that is a restart.
final class InPlaceRestarts {

    private record Place(String resource, String node) {
    }

    private final Facts before;
    private final Facts after;
    /// The resource that causes each stop; the stopped one itself if there is no other.
    private final Map<Place, String> causes = new HashMap<>();
    /// The causes that the scheduler does not know, by instance.
    private final Map<String, String> explanations = new HashMap<>();

    InPlaceRestarts(Facts before, Facts after) {
        this.before = before;
        this.after = after;
    }

    Optional<String> cause(String resource, String node) {
        return Optional.ofNullable(causes.get(new Place(resource, node)));
    }

    /// The first cause counts.
    void add(String resource, String node, String cause) {
        causes.putIfAbsent(new Place(resource, node), cause);
    }

    void explain(Map<String, String> causesByInstance) {
        causesByInstance.forEach(explanations::putIfAbsent);
    }

    /// Adds the stops of the next transition.
    void addPlanned(ClusterState state) {
        SchedulingProblem problem = state.problem();
        Assignment plan = Scheduler.assign(problem, state);
        Map<String, String> newVms = new HashMap<>();
        after.topology().all(Primitive.class).filter(this::isHeir).forEach(vm -> newVms.put(vm.guestNode().orElseThrow(), vm.name()));
        for (Map.Entry<String, Placed> entry : plan.places().entrySet()) {
            String instance = entry.getKey();
            Placed placed = entry.getValue();
            for (String node : placed.before()) {
                boolean stops = placed.starts() || (!placed.runs() && !placed.stuck()) || newVms.containsKey(node);
                if (stops) {
                    String cause = Optional.ofNullable(explanations.get(instance)).or(placed.obstacle()::needed)
                            .orElse(newVms.getOrDefault(node, instance));
                    add(owner(problem, instance), node, owner(problem, cause));
                }
            }
        }
    }

    /// An instance that the new configuration lacks has the owner that it had before.
    private String owner(SchedulingProblem problem, String instance) {
        return problem.isOrphan(instance) ? FreshStart.unblocked(before).problem().owner(instance) : problem.owner(instance);
    }

    /// Whether it starts a guest node that another resource started before, which Pacemaker stops.
    private boolean isHeir(Primitive vm) {
        return vm.guestNode().isPresent() && before.topology().all(Primitive.class)
                .anyMatch(old -> old.guestNode().equals(vm.guestNode()) && !old.name().equals(vm.name()));
    }
}
