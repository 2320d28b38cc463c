package org.quorate.analysis.domains;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Outage;

/// Finds the items that pass a test during an outage, without testing all of them. Safe for several threads.
///
/// It records which parts the test of each item reads while nothing has failed. An outage of other parts cannot change that answer.
public final class FailureIndex<T> {

    private final List<T> items;
    private final BiPredicate<T, Outage> test;
    private final BitSet withoutFailure = new BitSet();
    /// The items that read each part, by the part's number.
    private final Map<Integer, BitSet> readers = new HashMap<>();

    /// @param test must depend on its arguments alone, and must not keep the outage
    public FailureIndex(FaultTree tree, List<T> items, BiPredicate<T, Outage> test) {
        this.items = List.copyOf(items);
        this.test = test;
        Outage healthy = tree.outage(List.of());
        for (int i = 0; i < items.size(); i++) {
            int item = i;
            Outage recording = healthy.recording(part -> readers.computeIfAbsent(part, _ -> new BitSet()).set(item));
            withoutFailure.set(item, test.test(items.get(item), recording));
        }
    }

    /// Returns the items that pass the test, in their order.
    public List<T> matching(Outage outage) {
        return positions(outage).stream().mapToObj(items::get).toList();
    }

    /// Returns the positions of the items that pass the test.
    public BitSet positions(Outage outage) {
        BitSet found = (BitSet) withoutFailure.clone();
        affected(outage).stream().forEach(item -> found.set(item, test.test(items.get(item), outage)));
        return found;
    }

    private BitSet affected(Outage outage) {
        BitSet affected = new BitSet();
        if (outage.unreachable().isEmpty()) {
            outage.numbers().stream().mapToObj(readers::get).filter(Objects::nonNull).forEach(affected::or);
        } else {
            affected.set(0, items.size());
        }
        return affected;
    }
}
