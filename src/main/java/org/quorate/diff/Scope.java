package org.quorate.diff;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.simulate.comparison.FailureHarms;

/// The rules and failures with which a design is examined.
///
/// @param rules    by id
/// @param singles  by the name of the part that fails
/// @param simulates whether any failure is simulated
/// @param paths    whether second paths are compared
record Scope(Predicate<String> rules, Predicate<String> singles, List<FailureHarms.Pair> pairs, boolean simulates, boolean paths) {

    static Scope everything(List<FailureHarms.Pair> pairs) {
        return new Scope(_ -> true, _ -> true, pairs, true, true);
    }

    /// Just enough to tell whether a design still has these consequences.
    static Scope of(Collection<Consequence> consequences, List<FailureHarms.Pair> pairs) {
        Set<String> topics = consequences.stream().map(Consequence::topic).collect(Collectors.toSet());
        Set<String> keys = consequences.stream().map(Consequence::key).collect(Collectors.toSet());
        boolean hasPairs = consequences.stream().anyMatch(Consequence::isOfPairs);
        return new Scope(topics::contains,
                part -> keys.contains(Consequence.OF_SINGLE + part),
                hasPairs ? pairs : List.of(), hasPairs || keys.stream().anyMatch(key -> key.startsWith(Consequence.OF_SINGLE)),
                keys.stream().anyMatch(key -> key.startsWith(SecondPaths.KEY)));
    }
}
