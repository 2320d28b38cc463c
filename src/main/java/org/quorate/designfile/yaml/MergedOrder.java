package org.quorate.designfile.yaml;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.designfile.yaml.TreeMerge.Side;

/// The order of the keys of a merged collection.
///
/// @param isConflict whether the two sides moved items in ways that exclude each other
record MergedOrder(List<Object> keys, boolean isConflict) {

    MergedOrder {
        keys = List.copyOf(keys);
    }

    /// The order of the entries of a mapping has no meaning, and never conflicts.
    static MergedOrder ofEntries(Set<Object> base, Set<Object> ours, Set<Object> theirs) {
        return new MergedOrder(interleaved(base, ours, theirs, hasMoved(base, ours)), false);
    }

    /// Orders the items of a list. An item on which the sides disagree has the position that `side` gave it.
    ///
    /// @param side the side whose order applies in a conflict
    static MergedOrder ofItems(Set<Object> base, Set<Object> ours, Set<Object> theirs, MatchedItems matched, Side side) {
        MergedOrder agreed =
                ofAgreed(undisputed(base, matched), undisputed(ours, matched), undisputed(theirs, matched), matched, side);
        List<Object> order = new ArrayList<>(agreed.keys());
        List<Object> own = List.copyOf(side == Side.THEIRS ? theirs : ours);
        List<Object> other = List.copyOf(side == Side.THEIRS ? ours : theirs);
        for (int i = 0; i < own.size(); i++) {
            Object key = own.get(i);
            if (matched.isDisputed(key)) {
                int latest = own.stream().skip(i + 1L).mapToInt(order::indexOf).filter(at -> at >= 0).min().orElse(order.size());
                // within the limits of its own side, the item also follows what the other side added before it
                int preferred = Math.min(latest, afterPredecessors(order, other, other.indexOf(key)));
                order.add(Math.max(afterPredecessors(order, own, i), preferred), key);
            }
        }
        return new MergedOrder(order, agreed.isConflict());
    }

    private static Set<Object> undisputed(Set<Object> keys, MatchedItems matched) {
        Set<Object> undisputed = new LinkedHashSet<>(keys);
        undisputed.removeIf(matched::isDisputed);
        return undisputed;
    }

    private static MergedOrder ofAgreed(Set<Object> base, Set<Object> ours, Set<Object> theirs, MatchedItems matched, Side side) {
        List<Object> our = common(ours, theirs);
        List<Object> their = common(theirs, ours);
        Optional<List<Object>> merged = moved(common(base, Set.copyOf(our)), common(our, base), common(their, base))
                .map(old -> rearranged(interleaved(base, ours, theirs, hasMoved(base, ours)), old));
        if (matched.areOrdered()) {
            RelativeOrders required = new RelativeOrders(base, ours, theirs, matched);
            merged = merged.flatMap(order -> required.sorted(order).map(remaining -> rearranged(order, remaining)));
        }
        return merged.map(order -> new MergedOrder(order, false))
                .orElseGet(() -> new MergedOrder(interleaved(base, ours, theirs, side != Side.THEIRS), true));
    }

    /// Combines two permutations position by position. Empty if they conflict.
    private static Optional<List<Object>> moved(List<Object> base, List<Object> ours, List<Object> theirs) {
        List<Object> merged = new ArrayList<>();
        for (int i = 0; i < base.size(); i++) {
            boolean isOurs = !ours.get(i).equals(base.get(i));
            if (isOurs && !theirs.get(i).equals(base.get(i)) && !theirs.get(i).equals(ours.get(i))) {
                return Optional.empty();
            }
            merged.add((isOurs ? ours : theirs).get(i));
        }
        return Set.copyOf(merged).size() == merged.size() ? Optional.of(merged) : Optional.empty();
    }

    /// Puts some keys into another order, within the positions that they have.
    private static List<Object> rearranged(List<Object> order, List<Object> some) {
        Set<Object> moving = Set.copyOf(some);
        Iterator<Object> next = some.iterator();
        List<Object> rearranged = new ArrayList<>();
        for (Object key : order) {
            rearranged.add(moving.contains(key) ? next.next() : key);
        }
        return rearranged;
    }

    private static boolean hasMoved(Set<Object> base, Set<Object> side) {
        return !common(base, side).equals(common(side, base));
    }

    /// Takes the order of one side, and inserts the keys that only the other side has after their predecessors.
    private static List<Object> interleaved(Set<Object> base, Set<Object> ours, Set<Object> theirs, boolean isOurs) {
        List<Object> order = new ArrayList<>(isOurs ? ours : theirs);
        List<Object> other = List.copyOf(isOurs ? theirs : ours);
        for (int i = 0; i < other.size(); i++) {
            if (!order.contains(other.get(i)) && !base.contains(other.get(i))) {
                order.add(position(order, other, i), other.get(i));
            }
        }
        // removed keys remain if the other side changed their values; they must not affect the position of an addition
        for (int i = 0; i < other.size(); i++) {
            if (!order.contains(other.get(i))) {
                order.add(afterPredecessors(order, other, i), other.get(i));
            }
        }
        base.stream().filter(key -> !order.contains(key)).forEach(order::add);
        return order;
    }

    /// After all its predecessors, or before its successor if the nearest predecessor was removed.
    private static int position(List<Object> order, List<Object> other, int index) {
        if (index == 0 || order.contains(other.get(index - 1))) {
            return afterPredecessors(order, other, index);
        }
        return other.stream().skip(index + 1L).filter(order::contains).findFirst().map(order::indexOf).orElse(order.size());
    }

    private static int afterPredecessors(List<Object> order, List<Object> side, int index) {
        return side.subList(0, index).stream().mapToInt(order::indexOf).max().orElse(-1) + 1;
    }

    private static List<Object> common(Collection<Object> order, Set<Object> with) {
        return order.stream().filter(with::contains).toList();
    }
}
