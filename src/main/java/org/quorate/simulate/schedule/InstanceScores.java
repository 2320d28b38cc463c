package org.quorate.simulate.schedule;

import java.util.List;
import java.util.Optional;

/// The scores from which the scheduler chose the node of an instance.
///
/// @param tieBreak what decided between eligible nodes with the highest score; empty: there was no tie
public record InstanceScores(String instance, List<NodeScore> nodes, Optional<TieBreak> tieBreak) {

    public InstanceScores {
        nodes = List.copyOf(nodes);
    }

    /// The criteria that decide between nodes with equal scores.
    public enum TieBreak {
        CURRENT_NODE, FREE_CAPACITY, FEWEST_RESOURCES, NODE_NAME
    }
}
