package org.quorate.simulate.schedule;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// What a run comes to, instance by instance.
final class Conclusion {

    private final Work work;
    private final Feasibility feasibility;
    private final FencingReach fencing;
    private final Stops stops;
    private final Restarts restarts;

    Conclusion(Work work, Feasibility feasibility, FencingReach fencing, Stops stops, Restarts restarts) {
        this.work = work;
        this.feasibility = feasibility;
        this.fencing = fencing;
        this.stops = stops;
        this.restarts = restarts;
    }

    Assignment assignment() {
        Map<String, Placed> places = LinkedHashMap.newLinkedHashMap(work.rscs.length);
        for (Rsc rsc : work.rscs) {
            boolean unused = rsc.item.orphan && !rsc.isActive();
            if (rsc.item.isPrimitive() && !unused) {
                // the connection to a guest node may have the name of a resource, which comes first
                places.putIfAbsent(rsc.item.id, placed(rsc));
            }
        }
        List<String> fenced = new ArrayList<>();
        for (int node = 0; node < work.nodes; node++) {
            if ((work.standing.unclean[node] || fencing.isStranded(node)) && !work.standing.isGuest(node) && fencing.canFence(node)) {
                fenced.add(work.problem.nodes.get(node).name());
            }
        }
        return new Assignment(Assignment.BUILT_IN, places, fenced);
    }

    private Placed placed(Rsc rsc) {
        List<String> before = new ArrayList<>();
        for (int node : rsc.runningOn) {
            before.add(work.problem.nodes.get(node).name());
        }
        boolean runs = feasibility.runs(rsc);
        boolean ends = !runs && rsc.managed;
        int unfenced = ends ? fencing.unfenced(rsc) : -1;
        boolean deadlocked = rsc.reason == Reason.DEADLOCK;
        boolean held = unfenced < 0 && ends && (deadlocked || rsc.reason == Reason.HELD || stops.isHeld(rsc));
        Optional<String> node = name(unfenced >= 0 ? unfenced : held ? work.current(rsc) : rsc.assigned);
        Role role = !runs ? Role.STOPPED : feasibility.isPromoted(rsc) || !rsc.managed && rsc.role == Role.PROMOTED ? Role.PROMOTED
                : rsc.top().item.promotable ? Role.UNPROMOTED : Role.STARTED;
        Reason reason = unfenced >= 0 ? Reason.UNFENCED : held && !deadlocked ? Reason.HELD : rsc.reason == null ? Reason.NO_NODE : rsc.reason;
        Optional<Colocation> missing = runs || reason != Reason.BANNED || !bans(rsc.item).isEmpty() ? Optional.empty() : missing(rsc);
        if (missing.isPresent()) {
            return new Placed(node, role, before, Optional.of(Reason.COLOCATION), held || unfenced >= 0, rsc.tie, rsc.uncertain,
                    Obstacle.of(missing.get().id(), missing.get().primary()));
        }
        if (reason == Reason.BANNED && work.marks(rsc).contains(Activity.Mark.NOWHERE)) {
            reason = Reason.KEPT_DOWN;
        }
        return new Placed(node, role, before, runs ? Optional.empty() : Optional.of(reason), held || unfenced >= 0, rsc.tie, rsc.uncertain,
                runs ? interruption(rsc) : obstacle(rsc, reason), runs && restarts.starts(rsc));
    }

    /// what it, or the clone that it is in, has to run with and that does not run
    private Optional<Colocation> missing(Rsc rsc) {
        return Stream.<Rsc>iterate(rsc, each -> each != null, each -> each.parent).flatMap(each -> each.thisWith.stream())
                .filter(colocation -> colocation.score() >= Scores.INFINITY && !runs(work.rsc(colocation.primary()))).findFirst();
    }

    private boolean runs(Rsc rsc) {
        return rsc.children.isEmpty() ? feasibility.runs(rsc) : rsc.children.stream().anyMatch(this::runs);
    }

    private Obstacle interruption(Rsc rsc) {
        Item cause = restarts.cause(rsc);
        return cause == null ? Obstacle.NONE : Obstacle.of(cause);
    }

    private Obstacle obstacle(Rsc rsc, Reason reason) {
        return switch (reason) {
            case BANNED -> new Obstacle(bans(rsc.item), Optional.empty());
            case TARGET_ROLE -> Obstacle.NONE;
            case GROUP -> NodeChoice.hindering(work, rsc).map(other -> Obstacle.of(other.item)).orElse(Obstacle.NONE);
            case NO_NODE -> IntStream.of(rsc.table.open()).filter(node -> rsc.table.at(node) >= 0).mapToObj(node -> work.problem.connections[node])
                    .filter(connection -> connection != null && connection != rsc.item).findFirst()
                    .map(connection -> Obstacle.of(connection.container == null ? connection : connection.container)).orElse(Obstacle.NONE);
            default -> rsc.obstacle;
        };
    }

    /// the constraints that rule out some node for it, or for what it is in
    private static List<String> bans(Item item) {
        List<String> bans = new ArrayList<>();
        for (Item each = item; each != null; each = each.parent) {
            each.locations.stream().filter(location -> location.role() != Role.PROMOTED && !location.constraint().isEmpty())
                    .filter(location -> location.exclusive() || IntStream.of(location.scores()).anyMatch(score -> score != Scores.ABSENT && score <= -Scores.INFINITY))
                    .map(Location::constraint).forEach(bans::add);
        }
        return bans.reversed().stream().distinct().toList();
    }

    private Optional<String> name(int node) {
        return node < 0 ? Optional.empty() : Optional.of(work.problem.nodes.get(node).name());
    }
}
