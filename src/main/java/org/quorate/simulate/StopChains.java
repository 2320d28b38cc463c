package org.quorate.simulate;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.schedule.Prerequisites;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.schedule.SchedulingProblem;

/// Follows each stopped resource through its stopped prerequisites to the root cause.
final class StopChains {

    /// Reasons that affect many resources at once. The scheduler then names no prerequisite, even if one is stopped.
    private static final Set<Reason> SHARED = Set.of(Reason.STARTUP_FENCING, Reason.UNFENCING,
            Reason.NO_FENCING_DEVICE, Reason.STOP_ALL, Reason.NO_NODE, Reason.QUORUM,
            Reason.FENCING, Reason.UNFENCED, Reason.HELD, Reason.PENDING);

    private final SchedulingProblem problem;
    private final Map<String, Placed> places;
    private final Prerequisites prerequisites;
    /// the first instance of each resource of which no instance runs
    private final Map<String, String> stopped = new LinkedHashMap<>();
    private final Map<String, Optional<String>> stoppedParts = new HashMap<>();
    private final Map<String, Optional<String>> next = new HashMap<>();

    private StopChains(List<String> instances, SchedulingProblem problem, Map<String, Placed> places) {
        this.problem = problem;
        this.places = places;
        prerequisites = new Prerequisites(problem);
        Set<String> running = places.entrySet().stream().filter(each -> each.getValue().runs())
                .map(each -> problem.configured(each.getKey())).collect(Collectors.toSet());
        instances.stream().filter(instance -> places.containsKey(instance) && !running.contains(problem.configured(instance)))
                .forEach(instance -> stopped.putIfAbsent(problem.configured(instance), instance));
    }

    /// @param instances those that do not run
    static List<Idle> among(List<String> instances, SchedulingProblem problem, Map<String, Placed> places) {
        if (instances.isEmpty()) {
            return List.of();
        }
        StopChains chains = new StopChains(instances, problem, places);
        return chains.stopped.keySet().stream().map(chains::idle).toList();
    }

    private Idle idle(String resource) {
        Placed placed = placed(resource);
        String cause = cause(resource);
        boolean roleLacks = placed.obstacle().needed().filter(needed -> stoppedPart(needed).isEmpty()).isPresent();
        return new Idle(resource, reason(placed), placed.obstacle(), roleLacks, reason(placed(cause)), cause);
    }

    /// In a loop, the first name in alphabetical order is the cause of all.
    private String cause(String resource) {
        List<String> chain = new ArrayList<>();
        Optional<String> link = Optional.of(resource);
        while (link.isPresent() && !chain.contains(link.get())) {
            chain.add(link.get());
            link = next.computeIfAbsent(link.get(), this::stoppedPrerequisite);
        }
        return link.map(again -> Collections.min(chain.subList(chain.indexOf(again), chain.size()))).orElseGet(chain::getLast);
    }

    private Optional<String> stoppedPrerequisite(String resource) {
        Placed placed = placed(resource);
        Stream<String> others = !SHARED.contains(reason(placed)) ? Stream.empty()
                : Stream.concat(placed.before().stream().flatMap(node -> problem.container(node).stream()),
                        prerequisites.of(stopped.getOrDefault(resource, resource)).stream());
        return Stream.concat(placed.obstacle().needed().stream(), others).flatMap(needed -> stoppedPart(needed).stream())
                .filter(needed -> !needed.equals(resource)).findFirst();
    }

    /// Returns the first stopped primitive of a resource, or the bundle if its containers are stopped.
    private Optional<String> stoppedPart(String resource) {
        return stoppedParts.computeIfAbsent(resource,
                _ -> problem.instancesWithin(resource).stream().map(problem::configured).filter(stopped::containsKey).findFirst());
    }

    private Placed placed(String resource) {
        return Optional.ofNullable(stopped.get(resource)).map(places::get).orElseThrow();
    }

    private static Reason reason(Placed placed) {
        return placed.reason().orElse(Reason.NO_NODE);
    }
}
