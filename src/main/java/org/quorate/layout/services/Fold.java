package org.quorate.layout.services;

import java.util.List;
import org.quorate.model.ElementId;

/// Three or more stacks with the same agents, operations and constraint structure.
///
/// @param positions for each position in a stack, the box of each stack
public record Fold(List<List<Vertex>> positions) {

    public Fold {
        positions = List.copyOf(positions);
    }

    public int stacks() {
        return positions.getFirst().size();
    }

    /// Returns the keys of the boxes that remain when the stacks are folded.
    public List<String> keys() {
        return positions.stream().map(position -> position.getFirst().key()).toList();
    }

    /// Returns the top-level resources of all stacks.
    public List<ElementId> ids() {
        return positions.stream().flatMap(List::stream).flatMap(vertex -> vertex.ids().stream()).toList();
    }
}
