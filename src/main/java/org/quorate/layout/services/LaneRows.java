package org.quorate.layout.services;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The vertical positions within one lane, from its top.
///
/// @param centres of each node
/// @param passes  for each link, its height in each occupied layer that it crosses
record LaneRows(List<Double> centres, List<Map<Integer, Double>> passes, double height) {

    /// A vertex, or the point at which an edge leaves the lane.
    record Slot(int layer, double height) {
    }

    /// An edge from a lower to a higher layer, by the indexes of its slots.
    ///
    /// @param priority the importance of a straight line
    record Link(int left, int right, int priority) {
    }

    /// Everything that determines the rows. Equal inputs give equal rows.
    record Input(List<Slot> slots, List<Link> links) {

        /// Returns whether one row suffices: each layer has one slot, and no link skips a slot.
        boolean isChain() {
            NavigableSet<Integer> layers = slots.stream().map(Slot::layer).collect(Collectors.toCollection(TreeSet::new));
            return layers.size() == slots.size() && links.stream()
                    .allMatch(
                            link -> layers.subSet(slots.get(link.left()).layer(), false, slots.get(link.right()).layer(), false).isEmpty());
        }
    }

    static LaneRows of(Input input) {
        if (!input.isChain()) {
            return ElkRows.of(input);
        }
        double height = input.slots().stream().mapToDouble(Slot::height).max().orElse(0);
        return new LaneRows(Collections.nCopies(input.slots().size(), height / 2), Collections.nCopies(input.links().size(), Map.of()),
                height);
    }
}
