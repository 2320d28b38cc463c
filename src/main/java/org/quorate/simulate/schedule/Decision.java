package org.quorate.simulate.schedule;

/// An assignment with the states that the scheduler calculated it from, so that the calculation can be repeated and explained.
///
/// @param placedIn   the state from which nodes were chosen
/// @param promotedIn the state from which roles were chosen; a later one if the instances had to start first
public record Decision(ClusterState placedIn, ClusterState promotedIn, Assignment assignment) {

    public Decision(ClusterState state, Assignment assignment) {
        this(state, state, assignment);
    }

    public SchedulingProblem problem() {
        return placedIn.problem();
    }
}
