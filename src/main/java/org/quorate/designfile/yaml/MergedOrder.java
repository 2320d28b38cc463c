package org.quorate.designfile.yaml;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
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
        return new MergedOrder(interleaved(base, ours, theirs), false);
    }

    /// @param isOfValues whether the items are plain values, for which the position of a value that both sides added also counts
    /// @param side       the side whose order applies in a conflict
    static MergedOrder ofItems(Set<Object> base, Set<Object> ours, Set<Object> theirs, boolean isOfValues, Side side) {
        List<Object> order = interleaved(base, ours, theirs);
        List<Object> our = common(ours, theirs);
        List<Object> their = common(theirs, ours);
        List<Object> ourOld = common(our, base);
        List<Object> theirOld = common(their, base);
        Optional<List<Object>> merged = moved(common(base, Set.copyOf(our)), ourOld, theirOld);
        if (merged.isEmpty() || isOfValues && ourOld.equals(theirOld) && !our.equals(their)) {
            return new MergedOrder(rearranged(order, side == Side.THEIRS ? their : our), true);
        }
        return new MergedOrder(rearranged(order, merged.get()), false);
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

    /// Takes the order of the side that changed it, and inserts the additions of the other side after their predecessors.
    private static List<Object> interleaved(Set<Object> base, Set<Object> ours, Set<Object> theirs) {
        boolean isOurs = !common(base, ours).equals(common(ours, base));
        List<Object> order = new ArrayList<>(isOurs ? ours : theirs);
        List<Object> other = List.copyOf(isOurs ? theirs : ours);
        for (int i = 0; i < other.size(); i++) {
            if (!order.contains(other.get(i)) && !base.contains(other.get(i))) {
                order.add(position(order, other, i), other.get(i));
            }
        }
        base.stream().filter(key -> !order.contains(key)).forEach(order::add);
        return order;
    }

    /// After all its predecessors, or before its successor if the nearest predecessor was removed.
    private static int position(List<Object> order, List<Object> other, int index) {
        if (index == 0 || order.contains(other.get(index - 1))) {
            return other.subList(0, index).stream().mapToInt(order::indexOf).max().orElse(-1) + 1;
        }
        return other.stream().skip(index + 1L).filter(order::contains).findFirst().map(order::indexOf).orElse(order.size());
    }

    private static List<Object> common(Collection<Object> order, Set<Object> with) {
        return order.stream().filter(with::contains).toList();
    }
}
