package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.simulate.goal.GoalFailure;

/// Combines the losses of single cluster nodes, for `intentions.survive`.
final class NodeSets {

    /// The most sets that are listed as failures of the start state. A search tries the others afterwards.
    static final int MOST_LISTED = 128;

    private NodeSets() {
    }

    /// Returns every set of two or more losses, up to a size. There can be too many for a list.
    static Stream<List<GoalFailure>> all(List<GoalFailure> losses, int largest) {
        return IntStream.rangeClosed(2, largest).boxed().flatMap(size -> choose(losses, size));
    }

    private static Stream<List<GoalFailure>> choose(List<GoalFailure> losses, int size) {
        if (size == 0) {
            return Stream.of(List.of());
        }
        return IntStream.rangeClosed(0, losses.size() - size).boxed()
                .flatMap(first -> choose(losses.subList(first + 1, losses.size()), size - 1)
                        .map(rest -> Stream.concat(Stream.of(losses.get(first)), rest.stream()).toList()));
    }

    /// Returns one of all sets that a colouring cannot tell apart, or every set if there are too many of those.
    static Stream<List<GoalFailure>> distinct(List<GoalFailure> losses, int largest, Colouring colours) {
        List<List<GoalFailure>> found = new ArrayList<>();
        List<List<GoalFailure>> smaller = List.of(List.of());
        for (int size = 1; size <= largest; size++) {
            List<List<GoalFailure>> current = new ArrayList<>();
            Set<Long> seen = new HashSet<>();
            for (List<GoalFailure> set : smaller) {
                Colouring marked = marking(set, colours);
                List<GoalFailure> others = losses.stream().filter(loss -> !set.contains(loss)).toList();
                for (GoalFailure next : Shortcuts.firstOfEach(others, loss -> marked.of(FailureScope.subject(loss)))) {
                    List<GoalFailure> larger = losses.stream().filter(loss -> loss.equals(next) || set.contains(loss)).toList();
                    if (seen.add(marking(larger, colours).overall())) {
                        current.add(larger);
                    }
                }
                if (found.size() + current.size() > MOST_LISTED) {
                    return all(losses, largest);
                }
            }
            found.addAll(size > 1 ? current : List.of());
            smaller = current;
        }
        return found.stream();
    }

    private static Colouring marking(List<GoalFailure> set, Colouring colours) {
        return colours.marking(set.stream().map(FailureScope::subject).toList());
    }
}
