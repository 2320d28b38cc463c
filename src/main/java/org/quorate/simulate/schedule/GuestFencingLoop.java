package org.quorate.simulate.schedule;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Recognises a transition that ends after the fencing of a host, because the fencing of a bundle's node there waits for itself. That
/// happens if the bundle's container moves into a guest node whose VM also starts. The next transition recovers the resources.
///
/// Source: the graphs of crm_simulate 2.1.5
public final class GuestFencingLoop {

    private GuestFencingLoop() {
    }

    /// Returns the part of a plan that is executed; empty if the plan has no such loop.
    public static Optional<Assignment> executedPart(ClusterState state, Assignment plan) {
        SchedulingProblem problem = state.problem();
        if (plan.fenced().isEmpty() || problem.nodes.stream().noneMatch(node -> waitsForItself(node, state, plan))) {
            return Optional.empty();
        }
        Map<String, Placed> places = new LinkedHashMap<>(plan.places());
        places.replaceAll((instance, placed) -> {
            if (placed.starts()) {
                Optional<String> source = placed.before().stream().filter(node -> state.node(node).online()).findFirst();
                if (source.isPresent() && !source.equals(placed.node()) && isInStartingGuest(placed, problem, plan)) {
                    // Its stop waits for the connection to the guest.
                    return placed.unpromotedOn(source.get());
                }
                boolean waits =
                        problem.startAwaitsFencing(instance, problem.nodeNames().stream()
                                .filter(node -> problem.replicaOf(node).isPresent() && state.node(node).reset()))
                                || isInStartingGuest(placed, problem, plan) || problem.container(instance).isPresent();
                return waits ? placed.undone() : placed;
            }
            return placed.runsOn().filter(node -> !state.isPromoted(instance, node)).map(placed::unpromotedOn).orElse(placed);
        });
        return Optional.of(new Assignment(plan.engine(), places, plan.fenced()));
    }

    private static boolean waitsForItself(SchedulerNode node, ClusterState state, Assignment plan) {
        return node.ofBundle() && state.node(node.index()).reset() && state.problem().container(node.name()).map(plan::place)
                .filter(container -> isInStartingGuest(container, state.problem(), plan)).isPresent();
    }

    private static boolean isInStartingGuest(Placed placed, SchedulingProblem problem, Assignment plan) {
        return placed.runsOn().flatMap(problem::container).filter(problem::requiresFencing).map(plan::place).filter(Placed::starts)
                .isPresent();
    }
}
