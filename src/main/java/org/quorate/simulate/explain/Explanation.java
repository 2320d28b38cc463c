package org.quorate.simulate.explain;

import java.util.List;
import java.util.Optional;

/// Explains where a resource runs, or why it is stopped.
///
/// @param resource  the name of a resource or instance
/// @param promotion only for a promotable clone or bundle that runs
/// @param rootCause only for a stopped resource
public record Explanation(String resource, Answer placement, Optional<Answer> promotion, Optional<RootCause> rootCause) {

    /// Explains one choice of nodes.
    ///
    /// @param nodes the chosen nodes; empty: the resource is stopped, or no instance is promoted
    /// @param text  whole sentences, the result first
    public record Answer(List<String> nodes, Ground ground, String text, ScoreTable table) {

        public Answer {
            nodes = List.copyOf(nodes);
        }
    }
}
