package org.quorate.simulate.goal.cause;

import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.whatif.event.Event;

/// Finds the smallest failure that a larger one includes, such as an array in a failed room.
final class RootFailures {

    private final Facts facts;
    private final Map<List<String>, BitSet> down = new HashMap<>();

    RootFailures(Facts facts) {
        this.facts = facts;
    }

    /// Returns the smallest candidate that the failure includes, or else the failure itself.
    GoalFailure root(GoalFailure failure, List<GoalFailure> candidates) {
        BitSet whole = down(failure);
        return candidates.stream().filter(each -> each.events().isEmpty() || (!isPort(each) && includes(whole, down(each))))
                .min(Comparator.comparingInt(this::extent).thenComparing(GoalFailure::name)).orElse(failure);
    }

    /// Counts the parts that stay down.
    int extent(GoalFailure failure) {
        return failure.events().isEmpty() ? -1 : down(failure).cardinality();
    }

    /// A single switch and a single port are different causes, although the port is down with its switch.
    private static boolean isPort(GoalFailure failure) {
        return failure.parts().stream().anyMatch(part -> part.aspect() == Part.Aspect.PORT);
    }

    private static boolean includes(BitSet whole, BitSet part) {
        return whole.intersects(part) && part.stream().allMatch(whole::get);
    }

    private BitSet down(GoalFailure failure) {
        return down.computeIfAbsent(failure.words(), _ -> {
            boolean isLasting = failure.events().stream().allMatch(Event.Fail.class::isInstance);
            BitSet parts = new BitSet();
            if (isLasting) {
                parts.or(FaultTree.of(facts).outage(failure.parts()).numbers());
            }
            return parts;
        });
    }
}
