package org.quorate.simulate.sweep;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.model.Ordered;

/// What a set of failures comes to.
///
/// @param quorate     whether a partition goes on
/// @param unfenceable nodes that could not be fenced if they were lost then, by number; those that are lost and cannot be, among them
/// @param stuck       nodes that are lost and cannot be fenced
/// @param lost        services that no longer run, by number
/// @param unavailable services that run but cannot serve, each with the reason
/// @param spare       what is left of capacity, by its name; empty: not known, or nobody goes on
/// @param times       empty if they were not requested
public record Effect(boolean quorate, BitSet unfenceable, List<String> stuck, BitSet lost, Map<String, String> unavailable,
        Map<String, Integer> spare, Optional<RecoveryTimes> times) {

    public Effect {
        stuck = List.copyOf(stuck);
        unavailable = Ordered.copyOf(unavailable);
        spare = Ordered.copyOf(spare);
    }
}
