package org.quorate.simulate.schedule;

import java.util.Optional;
import java.util.function.Function;

/// An assignment with the states that the scheduler calculated it from, so that the calculation can be repeated and explained.
///
/// @param input      the state from which the first transition was planned
/// @param placedIn   the state from which nodes were chosen
/// @param promotedIn the state from which roles were chosen; a later one if the instances had to start first
/// @param first      the result of the first transition, which contains the fencing
public record Decision(ClusterState input, ClusterState placedIn, ClusterState promotedIn, Assignment first, Assignment assignment) {

    public Decision(ClusterState state, Assignment assignment) {
        this(state, state, state, assignment, assignment);
    }

    public SchedulingProblem problem() {
        return placedIn.problem();
    }

    /// Adds the next transition. Its state explains the nodes or roles only if it changes some.
    public Decision followedBy(ClusterState state, Assignment plan) {
        Assignment both = assignment.followedBy(plan);
        return new Decision(input, differs(both, Placed::runsOn) ? state : placedIn, differs(both, Placed::role) ? state : promotedIn,
                first, both);
    }

    /// Whether only a later transition starts a resource on a node.
    public boolean startsLater(String resource, Optional<String> node) {
        return problem().instances(resource).stream().map(first::place).noneMatch(placed -> placed != null && placed.runsOn().equals(node));
    }

    private boolean differs(Assignment later, Function<Placed, ?> aspect) {
        return !assignment.places().values().stream().map(aspect).toList().equals(later.places().values().stream().map(aspect).toList());
    }
}
