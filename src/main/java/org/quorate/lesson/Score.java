package org.quorate.lesson;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// What a design is worth in a lesson.
///
/// @param points ten for each goal that the start misses; ten less for each that it meets and this design does not,
///                and never all of them while a goal is open
/// @param of     the most there can be
/// @param changes how many elements and options differ from the start
public record Score(List<Goal> goals, int points, int of, int changes) {

    public Score {
        goals = List.copyOf(goals);
    }

    /// Whether every goal is met, whatever the points.
    public boolean isSolved() {
        return goals.stream().allMatch(Goal::isMet);
    }

    /// Says what would go wrong, without a full stop: "without fencing, web can run twice". Empty if the design solves the lesson.
    public Optional<String> consequence() {
        return goals.stream().flatMap(goal -> goal.consequence().stream()).min(Comparator.comparing(Consequence::rank))
                .map(Consequence::text);
    }

    /// The goals that are open.
    public List<Goal> missed() {
        return goals.stream().filter(goal -> !goal.isMet()).toList();
    }
}
